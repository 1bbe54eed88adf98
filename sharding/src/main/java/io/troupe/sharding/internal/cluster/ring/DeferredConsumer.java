package io.troupe.sharding.internal.cluster.ring;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Buffers values for the moment until their consumer exists. Thread-safe. */
final class DeferredConsumer<T> {
  private final List<T> waiting = new ArrayList<>();
  private Consumer<T> target = waiting::add;

  synchronized void accept(T next) {
    target.accept(next);
  }

  /** Passes the buffered values, and all later ones, to a consumer that returns at once. */
  synchronized void to(Consumer<T> consumer) {
    waiting.forEach(consumer);
    waiting.clear();
    target = consumer;
  }
}
