package io.troupe.sharding.internal.ring;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Keeps what comes before there is somebody to take it. Thread-safe. */
final class Early<T> {
  private final List<T> waiting = new ArrayList<>();
  private Consumer<T> target = waiting::add;

  synchronized void accept(T next) {
    target.accept(next);
  }

  /** Passes on what waits, and from now on all that comes, to a consumer that returns at once. */
  synchronized void to(Consumer<T> consumer) {
    waiting.forEach(consumer);
    waiting.clear();
    target = consumer;
  }
}
