package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Outcome;
import io.troupe.actors.spi.Surroundings;
import io.troupe.protocols.raft.RaftMessage;
import io.troupe.sharding.internal.backup.restore.BackupChoice;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.simulator.Loss;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import troupe.shaded.protobuf.ByteString;

/**
 * A backup of two shards goes to each replica of three shards, while nodes fail, in virtual time.
 */
@Tag("ci")
@Steps.Given(settings = StoreWorld.WITH_VOLUMES)
class RestoresBesideLogTest extends StoreSteps {
  private static final int IDS = 60;
  private static final int EVENT_BYTES = 20_000;
  private static final int LARGE_BYTES = 400_000;
  private static final Surroundings.Volume AMPLE = new Surroundings.Volume(1L << 40, 1L << 40);
  private static final Surroundings.Volume SHORT = new Surroundings.Volume(450 << 20, 1L << 40);

  /** Three replicas of three shards are asked for their counts before the first batch. */
  private static final int HALFWAY = 9 + 20;

  @TempDir private Path directory;

  private int steps;

  @Override
  void prepare() {
    IntStream.range(0, IDS).forEach(id -> append("id" + id, 0, EVENT_BYTES));
    append("large", 0, LARGE_BYTES);
    requireDone(world.admin(0).backup(directory.toUri(), true, progress -> {}));
    append("id0", 1, 10);
    requireDone(world.admin(0).backup(directory.toUri(), false, progress -> {}));
    running().forEach(world::kill);
    world.pass(Duration.ofSeconds(10));
    world.forgetTerms();
    for (ActorNode<?> node : world.all()) {
      node.wipe();
      node.configure(
          ConfigFactory.parseString("troupe.sharding { bootstrap = command, shards = 3 }"));
    }
    IntStream.range(0, founders()).forEach(node -> world.node(node).restart());
  }

  private int founders() {
    return world.all().size() == 2 ? 1 : 3;
  }

  @Test
  void each_replica_gets_the_records_once_and_no_log_has_them() {
    long[] loads = {0};
    long[] others = {0};
    world.lose(parcel -> {
      loads[0] += parcel.bulkCallBytes();
      others[0] += parcel.sizeBytes() - parcel.bulkCallBytes();
      return false;
    });

    restore(0, () -> {});

    long all = IDS * EVENT_BYTES + LARGE_BYTES;
    assertThat(loads[0]).isBetween(2 * all, 2 * all + all / 10);
    assertThat(others[0]).isLessThan(all / 4);
    requireAllInEachReplica();
  }

  @Test
  void a_node_that_is_down_meanwhile_gets_copies() {
    restore(0, at(HALFWAY, () -> world.kill(2)));
    world.node(2).restart();

    requireAllInEachReplica();
  }

  /** Such a replica has the whole log, so nothing else would make its leader send a copy. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void a_replica_that_follows_or_leads_but_misses_records_takes_a_copy(int node) {
    SteppedRestore.beginStore(world, process(0));
    world.pass(Duration.ofSeconds(20));
    assertThat(world.store(node).shards().placedNow().orElseThrow().all())
        .extracting(shard -> shard.leader().orElseThrow().equals(world.nodes().get(node)))
        .contains(true, false);
    restore(0, at(HALFWAY, () -> fill(node)));
    world.pass(Duration.ofSeconds(3));
    world.setVolume(node, AMPLE);

    requireAllInEachReplica();
  }

  @Test
  void the_restore_goes_on_when_both_other_nodes_lose_power() {
    restore(
        0,
        at(
            HALFWAY,
            () -> {
              for (int node : List.of(1, 2)) {
                world.node(node).crash(Loss.EVERYTHING);
                world.node(node).restart();
              }
            }));

    requireAllInEachReplica();
  }

  /** After some seconds, the replicas have dropped the beginnings of their logs. */
  @ParameterizedTest
  @ValueSource(ints = {0, 10})
  void another_node_goes_on_after_all_have_lost_power_and_nothing_is_lost_after_the_end(
      int seconds) {
    assertThat(SteppedRestore.run(world, process(0), directory.toUri(), HALFWAY)).isFalse();
    world.pass(Duration.ofSeconds(seconds));
    world.restartAll(Loss.EVERYTHING);
    restore(1, () -> {});
    world.restartAll(Loss.EVERYTHING);

    requireAllInEachReplica();
  }

  @Test
  void a_majority_without_room_opens_no_shard_until_it_has_room() {
    assertThatThrownBy(() -> restore(0, at(HALFWAY, () -> fill(1, 2))))
        .hasMessageContainingAll("n2 is short of disk space", "run the restore again");
    assertThat(world.store(0).shards().open().toCompletableFuture()).isNotDone();

    List.of(1, 2).forEach(it -> world.setVolume(it, AMPLE));
    world.pass(Duration.ofSeconds(15));
    restore(0, () -> {});
    requireAllInEachReplica();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 6, 12, 20, 24})
  @Given(nodes = 2, settings = "troupe.sharding { founding-nodes = [n1], replicas = 1 }")
  void the_only_replica_may_move_meanwhile(int step) {
    restore(
        0,
        at(
            step,
            () -> {
              world.node(1).restart();
              world.pass(Duration.ofSeconds(step % 4 == 0 ? 20 : 1));
            }));

    requireAllInEachReplica();
    assertThat(placement().moved()).isNotEmpty();
  }

  /** The log of a restore is so short that a new replica would get all of it, and no copy. */
  @Test
  @Given(nodes = 2, settings = "troupe.sharding { founding-nodes = [n1], replicas = 1 }")
  void the_only_replica_moves_afterwards_as_a_copy() {
    restore(0, () -> {});
    world.lose(parcel -> {
      parcel.forEachRaftMessage((group, message) -> {
        if (group.value().startsWith("shard-")
            && message instanceof RaftMessage.AppendEntries append) {
          assertThat(append.frames()).noneMatch(frame -> frame.firstIndex() == 1);
        }
      });
      return false;
    });
    world.node(1).restart();

    requireAllInEachReplica();
    assertThat(placement().moved()).isNotEmpty();
  }

  private void fill(int... nodes) {
    IntStream.of(nodes).forEach(node -> world.setVolume(node, SHORT));
    world.pass(Duration.ofSeconds(5));
  }

  private Runnable at(int step, Runnable fault) {
    return () -> {
      if (++steps == step) {
        fault.run();
      }
    };
  }

  private void restore(int node, Runnable beforeStep) {
    assertThat(
            SteppedRestore.run(
                world,
                process(node),
                directory.toUri(),
                BackupChoice.newest(),
                Integer.MAX_VALUE,
                (shard, step) -> beforeStep.run()))
        .isTrue();
  }

  private NodeProcess process(int node) {
    return NodeProcess.of(world.all().get(node));
  }

  /** Replicas also compare their digests after new writes, and none is contradicted. */
  private void requireAllInEachReplica() {
    world.await(
        () -> placement().members().size() == world.all().size() && placement().moves().isEmpty(),
        () -> "shards still move in " + placement());
    world.pass(Duration.ofSeconds(15));
    IntStream.range(1, IDS).forEach(id -> append("id" + id, 1, 10));
    world.pass(Duration.ofSeconds(6));
    assertThat(world.complaints()).isEmpty();
    for (int node : running()) {
      for (int id = 0; id < IDS; id++) {
        Shard shard = world.shards(node).of("id" + id);
        if (shard.isHere()) {
          assertThat(world.get(shard.group().status()).lacksState()).isFalse();
          Outcome<Reply> read = world.get(shard.group().readLocal(eventsOf("id" + id)));
          assertThat(((Outcome.Committed<Reply>) read).reply().getPage().getItemsCount())
              .as("events of id%d on node %d", id, node)
              .isEqualTo(2);
        }
      }
      Page large = world.get(world.shards(node).of("large").readHere(eventsOf("large")));
      assertThat(large.getItems(0).getBytes().size()).isGreaterThan(LARGE_BYTES);
    }
  }

  private static Query eventsOf(String id) {
    return Query.newBuilder()
        .setEvents(ReadEvents.newBuilder().setPersistenceId(id).setFrom(1).setTo(10))
        .build();
  }

  private void append(String id, int after, int bytes) {
    Append.Builder append = Append.newBuilder().setPersistenceId(id).setAfter(after);
    append
        .addEventsBuilder()
        .setSequenceNr(after + 1)
        .getEventBuilder()
        .setPayload(ByteString.copyFrom(new byte[bytes]));
    Command command = Command.newBuilder().setAppend(append).build();
    assertThat(world.get(world.shards(0).of(id).write(command)).hasDone()).isTrue();
  }
}
