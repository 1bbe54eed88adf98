package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** Event-sourced entities for a {@link StoreWorld}. Each counts its messages. */
final class Counters {
  static final List<String> IDS = IntStream.range(0, 20).mapToObj(id -> "c" + id).toList();

  private static final Duration STEP = Duration.ofMillis(100);
  private static final int STEPS_FOR_AN_ANSWER = 30;

  private final Map<String, Long> counts = new HashMap<>();
  private final Set<String> answered = new HashSet<>();
  private final List<String> losses = new ArrayList<>();

  Behavior<String> entity(EntityContext<String> place) {
    String id = place.getEntityId();
    return new EventSourcedBehavior<String, Long, Long>(
        PersistenceId.of(place.getEntityTypeKey().name(), id)) {
      @Override
      public Long emptyState() {
        return 0L;
      }

      @Override
      public CommandHandler<String, Long, Long> commandHandler() {
        return (before, message) -> Effect().persist(1L).thenRun(after -> onStored(id, after));
      }

      @Override
      public EventHandler<Long, Long> eventHandler() {
        return Long::sum;
      }
    };
  }

  private void onStored(String id, long count) {
    if (count <= counts.getOrDefault(id, 0L)) {
      losses.add(id + " has " + count + " after " + counts.get(id));
    }
    counts.put(id, count);
    answered.add(id);
  }

  /**
   * Sends a message from a node to each counter, and checks that none has ever forgotten one.
   * Returns whether all have stored theirs within three seconds.
   */
  boolean countAll(StoreWorld world, int node) {
    answered.clear();
    IDS.forEach(id -> world.tellFrom(node, id, "count"));
    world.runAll();
    for (int step = 0; step < STEPS_FOR_AN_ANSWER && answered.size() < IDS.size(); step++) {
      world.pass(STEP);
    }
    assertThat(losses).isEmpty();
    return answered.size() == IDS.size();
  }

  /** Returns the last count that each counter has stored, by entity id. */
  Map<String, Long> counts() {
    return Map.copyOf(counts);
  }
}
