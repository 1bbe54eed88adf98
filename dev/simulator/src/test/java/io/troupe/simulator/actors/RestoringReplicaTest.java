package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.Stores.shards;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.GroupStatus;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.simulator.Loss;
import io.troupe.simulator.SimulatedNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica of shard 0 has got a snapshot, and takes long to read it. Nobody waits for that. */
class RestoringReplicaTest {
  private static final String SETTINGS =
      "troupe.sharding.raft { snapshot-after-bytes = 1, retained-bytes = 0, max-log-bytes = 4KiB }";
  private static final Duration SOON = Duration.ofSeconds(2);
  private static final String TAG = "red";

  private final List<String> written = new ArrayList<>();
  private int ids;
  private int leader;
  private int restoring;
  private int other;
  private boolean hasLed;

  @Test
  void a_live_query_on_its_node_goes_on() {
    run(1, this::assertLiveQueryGoesOn);
  }

  @Test
  void so_it_does_while_the_snapshot_is_on_its_way() {
    runBehind(
        1,
        world -> {
          suspend(world, "snapshots");
          world.pass(SOON);

          assertLiveQueryGoesOn(world);
          assertThat(status(world, restoring).commitIndex()).isLessThan(written.size());
        });
  }

  @Test
  void it_does_not_take_the_leadership_that_it_is_offered() {
    run(
        1,
        world -> {
          shard(world, leader).group().offerLeadership(world.nodes().get(restoring));
          world.pass(SOON);

          assertThat(world.leader()).hasValue(leader);
          assertThat(hasLed).isFalse();
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void the_other_follower_succeeds_a_leader_that_dies(int follower) {
    run(
        follower,
        world -> {
          world.all().get(leader).crash(Loss.NOTHING);
          world.pass(SOON);

          assertThat(world.leader()).hasValue(other);
          assertThat(hasLed).isFalse();
        });
  }

  @Test
  void if_only_it_has_all_entries_it_is_elected_and_hands_over() {
    run(
        1,
        world -> {
          whileCutOff(
              world,
              other,
              () -> {
                write(world);
                world.all().get(leader).crash(Loss.NOTHING);
              });
          world.pass(SOON.multipliedBy(2));

          assertThat(world.leader()).hasValue(other);
          assertThat(hasLed).isTrue();
        });
  }

  private void assertLiveQueryGoesOn(StoreWorld world) {
    List<String> delivered = new ArrayList<>();
    ActorSystem<?> system = world.life(restoring).system();
    PersistenceQuery.get(system)
        .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER)
        .eventsByTag(TAG, Offset.noOffset())
        .runForeach(event -> delivered.add(event.persistenceId()), system);
    world.pass(SOON);
    assertThat(delivered).isEqualTo(written);

    write(world);
    world.pass(SOON);
    assertThat(delivered).isEqualTo(written);
  }

  private void run(int follower, Consumer<StoreWorld> test) {
    runBehind(
        follower,
        world -> {
          beginRestore(world);
          test.accept(world);
        });
  }

  private void runBehind(int follower, Consumer<StoreWorld> test) {
    new StoreWorld(
            3,
            "shard-0",
            SETTINGS,
            new Counters()::entity,
            world -> {
              leader = world.leader().orElseThrow();
              restoring = (leader + follower) % 3;
              other = 3 - leader - restoring;
              fallBehind(world);
              shard(world, restoring)
                  .group()
                  .watchLeader(
                      now ->
                          hasLed |= now.leader().equals(Optional.of(world.nodes().get(restoring))));
              test.accept(world);
            })
        .run();
  }

  private void fallBehind(StoreWorld world) {
    whileCutOff(
        world,
        restoring,
        () -> {
          world.pass(SOON);
          for (int event = 0; event < 300; event++) {
            write(world);
            world.pass(Duration.ofMillis(20));
          }
        });
  }

  private void suspend(StoreWorld world, String childOfReplica) {
    ActorSystem<?> system = world.life(restoring).system();
    String path =
        "pekko://%s/system/troupe/keeper/group-shard-0:replica/%s"
            .formatted(system.name(), childOfReplica);
    ((InternalActorRef) Adapter.toClassic(ActorRefResolver.get(system).resolveActorRef(path)))
        .suspend();
  }

  private void beginRestore(StoreWorld world) {
    suspend(world, "machine");
    long newest = status(world, leader).snapshotIndex();
    for (int look = 0; status(world, restoring).snapshotIndex() < newest; look++) {
      assertThat(look).as("no snapshot comes from %s", status(world, leader)).isLessThan(300);
      world.pass(Duration.ofMillis(100));
    }
    world.pass(Duration.ofMillis(300));
  }

  private static GroupStatus status(StoreWorld world, int node) {
    return world.get(shard(world, node).group().status());
  }

  private static void whileCutOff(StoreWorld world, int node, Runnable action) {
    SimulatedNetwork.Block block =
        new SimulatedNetwork.Block(
            (from, to) -> List.of(from, to).contains(world.nodes().get(node)));
    world.network().cut(block);
    action.run();
    world.network().mend(block);
  }

  private void write(StoreWorld world) {
    String id;
    do {
      id = "id" + ids++;
    } while (shards(world, leader).numberOf(id) != 0);
    Stores.writeFirstEvent(world, leader, id, TAG, 0);
    written.add(id);
  }

  private static Shard shard(StoreWorld world, int node) {
    return shards(world, node).all().get(0);
  }
}
