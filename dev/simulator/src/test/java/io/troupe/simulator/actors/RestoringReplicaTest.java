package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.GroupStatus;
import io.troupe.sharding.internal.shard.client.Shard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.InternalActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.query.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica of shard 0 has got a snapshot, and takes long to read it. Nobody waits for that. */
@Steps.Given(settings = RestoringReplicaTest.SETTINGS)
@Tag("ci")
class RestoringReplicaTest extends StoreSteps {
  static final String SETTINGS =
      "troupe.sharding.raft { snapshot-after-bytes = 1, retained-bytes = 0, max-log-bytes = 4KiB }";
  private static final Duration SOON = Duration.ofSeconds(2);
  private static final String TAG = "red";

  private final List<String> written = new ArrayList<>();
  private int ids;
  private int leader;
  private int restoring;
  private int other;
  private boolean hasLed;

  @Override
  String watchedGroup() {
    return "shard-0";
  }

  @Test
  void a_live_query_on_its_node_goes_on() {
    beginRestore(1);
    assertLiveQueryGoesOn();
  }

  @Test
  void so_it_does_while_the_snapshot_is_on_its_way() {
    fallBehind(1);
    suspend("snapshots");
    world.pass(SOON);

    assertLiveQueryGoesOn();
    assertThat(status(restoring).commitIndex()).isLessThan(written.size());
  }

  @Test
  void it_does_not_take_the_leadership_that_it_is_offered() {
    beginRestore(1);
    shard(leader).group().offerLeadership(world.nodes().get(restoring));
    world.pass(SOON);

    assertThat(world.leader()).hasValue(leader);
    assertThat(hasLed).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void the_other_follower_succeeds_a_leader_that_dies(int follower) {
    beginRestore(follower);
    world.kill(leader);
    world.pass(SOON);

    assertThat(world.leader()).hasValue(other);
    assertThat(hasLed).isFalse();
  }

  @Test
  void if_only_it_has_all_entries_it_is_elected_and_hands_over() {
    beginRestore(1);
    Runnable mend = world.cutOff(other);
    write();
    world.kill(leader);
    mend.run();
    world.pass(SOON.multipliedBy(2));

    assertThat(world.leader()).hasValue(other);
    assertThat(hasLed).isTrue();
  }

  private void assertLiveQueryGoesOn() {
    List<String> delivered = new ArrayList<>();
    ActorSystem<?> system = world.system(restoring);
    world
        .journal(restoring)
        .eventsByTag(TAG, Offset.noOffset())
        .runForeach(event -> delivered.add(event.persistenceId()), system);
    world.pass(SOON);
    assertThat(delivered).isEqualTo(written);

    write();
    world.pass(SOON);
    assertThat(delivered).isEqualTo(written);
  }

  private void fallBehind(int follower) {
    leader = world.leader().orElseThrow();
    restoring = (leader + follower) % 3;
    other = 3 - leader - restoring;
    Runnable mend = world.cutOff(restoring);
    world.pass(SOON);
    for (int event = 0; event < 300; event++) {
      write();
      world.pass(Duration.ofMillis(20));
    }
    mend.run();
    shard(restoring)
        .group()
        .watchLeader(
            now -> hasLed |= now.leader().equals(Optional.of(world.nodes().get(restoring))));
  }

  private void suspend(String childOfReplica) {
    ActorSystem<?> system = world.system(restoring);
    String path =
        "pekko://%s/system/troupe/keeper/group-shard-0:replica/%s"
            .formatted(system.name(), childOfReplica);
    ((InternalActorRef) Adapter.toClassic(ActorRefResolver.get(system).resolveActorRef(path)))
        .suspend();
  }

  private void beginRestore(int follower) {
    fallBehind(follower);
    suspend("machine");
    long newest = status(leader).snapshotIndex();
    for (int look = 0; status(restoring).snapshotIndex() < newest; look++) {
      assertThat(look).as("no snapshot comes from %s", status(leader)).isLessThan(300);
      world.pass(Duration.ofMillis(100));
    }
    world.pass(Duration.ofMillis(300));
  }

  private GroupStatus status(int node) {
    return world.get(shard(node).group().status());
  }

  private void write() {
    String id;
    do {
      id = "id" + ids++;
    } while (world.shards(leader).numberOf(id) != 0);
    world.writeEvents(leader, id, TAG, 0, 0, 1);
    written.add(id);
  }

  private Shard shard(int node) {
    return world.shardsAt(node).get(0);
  }
}
