package io.troupe.sharding.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * The things that the entities of a case have seen, in order. Unlike a probe it belongs to no node,
 * so it takes any object and outlives a shutdown.
 */
final class Observations {
  private final BlockingQueue<Object> seen = new LinkedBlockingQueue<>();

  /** Notes something, and returns the behavior with which most entities go on. */
  <M> Behavior<M> add(Object observation) {
    seen.add(observation);
    return Behaviors.same();
  }

  <T> T next(Class<T> type) {
    try {
      Object next = seen.poll(Run.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      assertThat(next).as("the next observation").isNotNull();
      return type.cast(next);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  List<Object> next(int count) {
    List<Object> taken = new ArrayList<>();
    while (taken.size() < count) {
      taken.add(next(Object.class));
    }
    return taken;
  }

  /** Returns the next observations up to and including {@code last}. */
  List<Object> until(Object last) {
    List<Object> taken = new ArrayList<>();
    while (!taken.contains(last)) {
      taken.add(next(Object.class));
    }
    return taken;
  }

  /** Returns those that were made by now. */
  List<Object> rest() {
    List<Object> taken = new ArrayList<>();
    seen.drainTo(taken);
    return taken;
  }
}
