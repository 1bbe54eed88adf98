package io.troupe.sharding.internal.entity.hosting;

import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.HoldEntity;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.records.EntityHolds;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The entities of one host that rest for a mend. Each finishes the commands that it has and stops,
 * while later ones wait in {@link WithheldMessages}. Belongs to the {@link HostActor}.
 */
final class RestingEntities {
  private record Expiry(String entityId) {}

  private final EntityType type;
  private final Shard shard;
  private final HostTasks tasks;
  private final Predicate<String> passivate;
  private final Consumer<String> release;

  /** The host's own copy of the holds changes in order with its other news from the shard. */
  private final Map<String, Long> holds = new HashMap<>();

  /**
   * @param passivate has an entity stop, and returns whether it had an actor
   * @param release gives an entity the messages that have waited
   */
  RestingEntities(
      HostActor.Setup setup,
      HostTasks tasks,
      Predicate<String> passivate,
      Consumer<String> release) {
    this.type = setup.type();
    this.shard = setup.shard();
    this.tasks = tasks;
    this.passivate = passivate;
    this.release = release;
  }

  boolean includes(String entityId) {
    return !holds.isEmpty() && holds.containsKey(entityId);
  }

  /** The hold of an entity may have begun or ended. */
  void update(String entityId) {
    Optional<EntityHolds.Hold> hold = shard.link().entityHolds().of(type.keyOf(entityId));
    if (hold.isPresent()) {
      holds.put(entityId, hold.get().number());
      tasks.schedule(new Expiry(entityId), hold.get().timeLeft(), () -> update(entityId));
      settle(entityId);
    } else if (holds.remove(entityId) != null) {
      release.accept(entityId);
    }
  }

  /** Stops an entity that must rest, or tells its shard that it has stopped. */
  void settle(String entityId) {
    Long hold = holds.get(entityId);
    if (hold != null && !passivate.test(entityId)) {
      HoldEntity.Builder stopped =
          HoldEntity.newBuilder()
              .setPersistenceId(type.keyOf(entityId))
              .setHold(hold)
              .setStep(HoldEntity.Step.STOPPED);
      shard.write(Command.newBuilder().setHoldEntity(stopped).build());
    }
  }
}
