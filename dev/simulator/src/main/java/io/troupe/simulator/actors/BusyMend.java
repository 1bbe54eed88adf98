package io.troupe.simulator.actors;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Mend;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.records.EntityHolds;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.simulator.actors.MendWorkload.Case;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Drops the snapshots of a {@link Trail} that gets a stream of commands, in a cluster without other
 * faults. The mending node may die while the entity is held. No command may be lost or overtaken.
 */
final class BusyMend {
  private static final int COMMANDS = 100;
  private static final Duration BETWEEN_COMMANDS = Duration.ofMillis(10);
  private static final Duration PATIENCE = EntityHolds.MAX_TIME.multipliedBy(2);

  private final StoreSimulation world;
  private final RandomGenerator choice;
  private final String id;
  private boolean isKilled;

  /**
   * @param id of type {@link Trail#SPOILED}, and never used before
   */
  BusyMend(StoreSimulation world, RandomGenerator choice, String id) {
    this.world = world;
    this.choice = choice;
    this.id = id;
  }

  void run() {
    ActorNode<NodeId> sender = world.anyNode(choice);
    ActorNode<NodeId> mender = world.anyNode(choice);
    Trail.extend(NodeProcess.of(sender).system(), id, 0);
    world.pass(Duration.ofSeconds(5));
    Optional<NodeId> leader = shardOn(sender).leader();
    Mend mend = Mend.dropSnapshots(Trail.SPOILED, Instant.EPOCH);
    Mend.Plan plan =
        world.done(
            choice, admin -> admin.planMend(mend, List.of(Ledger.entityIdOf(id)), progress -> {}));
    for (int i = 1; i < COMMANDS; i++) {
      int number = i;
      world.after(
          BETWEEN_COMMANDS.toNanos() * i,
          () -> Trail.extend(NodeProcess.of(sender).system(), id, number));
    }
    world.pass(BETWEEN_COMMANDS.multipliedBy(choice.nextInt(2, COMMANDS / 4)));
    boolean mayDie =
        !mender.id().equals(sender.id())
            && !leader.equals(Optional.of(mender.id()))
            && shardOn(sender).nodes().size() >= 3;
    EntityHolds holds = shardOn(world.node(leader.orElse(sender.id()))).link().entityHolds();
    Consumer<String> killer = held -> world.after(0, () -> kill(mender));
    if (mayDie && choice.nextInt(3) > 0) {
      holds.watch(killer);
    }
    CompletableFuture<AdminResult<Mend.Result>> result =
        NodeProcess.of(mender)
            .admin()
            .mend(mend, plan.versions(), progress -> {})
            .toCompletableFuture();
    world.pass(PATIENCE);
    holds.unwatch(killer);
    if (leader.equals(shardOn(sender).leader())) { // a failover may lose messages
      check(result);
    }
    mender.restart();
    world.pass(Duration.ofSeconds(5));
  }

  private void kill(ActorNode<NodeId> mender) {
    isKilled = true;
    world.kill(mender);
  }

  private void check(CompletableFuture<AdminResult<Mend.Result>> result) {
    AdminResult<Mend.Result> end = result.getNow(new AdminResult.Unknown<>("it has not ended"));
    MendAudit.require(
        isKilled
            || (end instanceof AdminResult.Done<Mend.Result> done
                && !done.value().mended().isEmpty()),
        "the busy " + id + " is not mended: " + end);
    Query last =
        Query.newBuilder()
            .setEvents(
                ReadEvents.newBuilder().setPersistenceId(id).setFrom(COMMANDS).setTo(COMMANDS))
            .build();
    Page page = world.answerOf(choice, process -> shardOf(process).read(last));
    String trail =
        page.getItemsList().stream()
            .map(it -> Overlay.parse(it.getBytes().asReadOnlyByteBuffer(), EventRecord.parser()))
            .map(it -> it.getEvent().getEvent().getPayload().toStringUtf8().replace("x", ""))
            .collect(Collectors.joining());
    MendAudit.require(
        trail.equals(
            IntStream.range(0, COMMANDS).mapToObj(it -> " " + it).collect(Collectors.joining())),
        "a mend has lost or reordered commands of %s: '%s'".formatted(id, trail));
    world.count(isKilled ? Case.HOLD_OUTLIVED_ITS_NODE : Case.BUSY_ENTITY_MENDED);
  }

  private Shard shardOn(ActorNode<NodeId> node) {
    return shardOf(NodeProcess.of(node));
  }

  private Shard shardOf(NodeProcess process) {
    return process.shards().orElseThrow().of(id);
  }
}
