package io.troupe.simulator.actors;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/** Sends messages to the entities of one type, and measures how long they take to arrive. */
final class Callers {
  private static final int ENTITIES = 20;
  private static final long INTERVAL_NANOS = Duration.ofMillis(250).toNanos();

  private final StoreWorld world;
  private final EntityTypeKey<String> type;
  private final Map<String, Long> sentNanos = new HashMap<>();
  private final Map<String, Integer> starts = new HashMap<>();
  private long lastNumber;
  private long longestNanos;
  private boolean isSending;

  Callers(StoreWorld world, String type) {
    this.world = world;
    this.type = EntityTypeKey.create(String.class, type);
  }

  Callers startTypeOn(int... nodes) {
    for (int node : nodes) {
      world.sharding(node).init(Entity.of(type, entity -> behavior(entity.getEntityId())));
    }
    return this;
  }

  private Behavior<String> behavior(String id) {
    starts.merge(id, 1, Integer::sum);
    return Behaviors.receiveMessage(message -> {
      Long sent = sentNanos.remove(message);
      if (sent != null) {
        longestNanos = Math.max(longestNanos, world.time().nowNanos() - sent);
      }
      return Behaviors.same();
    });
  }

  Callers keepSendingFrom(int node) {
    isSending = true;
    send(node);
    return this;
  }

  private void send(int node) {
    if (isSending) {
      for (int entity = 0; entity < ENTITIES; entity++) {
        String message = String.valueOf(++lastNumber);
        sentNanos.put(message, world.time().nowNanos());
        world.sharding(node).entityRefFor(type, String.valueOf(entity)).tell(message);
      }
      world.time().after(INTERVAL_NANOS, () -> send(node));
    }
  }

  void stopSending() {
    isSending = false;
  }

  /** Forgets what was measured so far. */
  void reset() {
    sentNanos.clear();
    starts.clear();
    longestNanos = 0;
  }

  /** Also counts the messages that have not arrived yet. */
  Duration longestWait() {
    long now = world.time().nowNanos();
    return Duration.ofNanos(
        sentNanos.values().stream().map(sent -> now - sent).reduce(longestNanos, Math::max));
  }

  int mostStartsOfAnEntity() {
    return starts.values().stream().reduce(0, Math::max);
  }
}
