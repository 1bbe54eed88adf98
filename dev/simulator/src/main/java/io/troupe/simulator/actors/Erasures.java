package io.troupe.simulator.actors;

import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.EraseEntity;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.random.RandomGenerator;

/** Sends the commands of erasures under load. The entities may be started again at any time. */
final class Erasures {
  private static final long NEVER = Long.MAX_VALUE;

  private static final class Erasure {
    private final String id;
    private long doneNanos = NEVER;

    private Erasure(String id) {
      this.id = id;
    }
  }

  private final StoreSimulation world;
  private final Enum<?> whenDone;
  private final List<Erasure> begun = new ArrayList<>();

  Erasures(StoreSimulation world, Enum<?> whenDone) {
    this.world = world;
    this.whenDone = whenDone;
  }

  void begin(NodeProcess at, String id) {
    Erasure erasure = new Erasure(id);
    if (world.scenario().allowsErasuresUnderLoad() && send(at, erasure)) {
      begun.add(erasure);
    }
  }

  /** Returns false if the node cannot erase yet. */
  private boolean send(NodeProcess at, Erasure erasure) {
    Shard shard = at.shards().map(shards -> shards.of(erasure.id)).orElse(null);
    if (shard == null) {
      return false;
    }
    step(shard, erasure);
    return true;
  }

  private static CompletionStage<Reply> stopActor(Shard shard, String id) {
    EraseEntity.Builder entity =
        EraseEntity.newBuilder()
            .setType(id.substring(0, id.indexOf('|')))
            .setEntityId(Ledger.entityIdOf(id));
    return shard.write(Command.newBuilder().setEraseEntity(entity).build());
  }

  private void step(Shard shard, Erasure erasure) {
    stopActor(shard, erasure.id)
        .thenCompose(stopped -> shard.write(shard.erasureOf(erasure.id).build()))
        .thenAccept(reply -> {
          if (reply.getDone().getHasMoreRows()) {
            world.count(StoreCase.ERASED_IN_STEPS);
            step(shard, erasure);
          } else if (reply.hasDone()) {
            world.count(whenDone);
            erasure.doneNanos = world.time().nowNanos();
          }
        });
  }

  /** Notes that a restore has taken back the steps after this virtual time. */
  void restored(long backupNanos) {
    begun.stream().filter(it -> it.doneNanos >= backupNanos).forEach(it -> it.doneNanos = NEVER);
  }

  /**
   * Asks again for each erasure that may have stopped halfway, as an operator must. With the usual
   * limits, one step erases a simulated entity.
   */
  void finish(RandomGenerator choice) {
    if (world.has(Ingredient.SMALL_LIMITS)) {
      for (Erasure erasure : List.copyOf(begun)) {
        world.insist(
            () -> send(world.anyProcess(choice), erasure),
            () -> erasure.doneNanos != NEVER,
            () -> erasure.id + " is not erased");
      }
    }
  }

  /**
   * Stops an erased entity once more, as the operator's erasure does. An actor that has started
   * between the two commands of a step still has the state that the second has erased.
   */
  void stopAgain(RandomGenerator choice, String id) {
    AtomicBoolean isStopped = new AtomicBoolean(begun.stream().noneMatch(it -> it.id.equals(id)));
    world.insist(
        () ->
            world
                .anyProcess(choice)
                .shards()
                .ifPresent(it -> stopActor(it.of(id), id).thenRun(() -> isStopped.set(true))),
        isStopped::get,
        () -> id + " is not stopped");
  }
}
