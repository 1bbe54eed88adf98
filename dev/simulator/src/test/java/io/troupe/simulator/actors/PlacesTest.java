package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.Stores.shards;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.simulator.Loss;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Test;

/** Shards lie where the founders want them, and then follow the nodes that come and leave. */
class PlacesTest {
  private static final int SHARDS = 7;
  private static final int SHARE = SHARDS * 3 / 4;
  private static final NodeId N1 = new NodeId("n1");
  private static final NodeId N4 = new NodeId("n4");

  private final Counters counters = new Counters();

  @Test
  void one_node_with_a_mistake_does_not_decide_how_the_cluster_is_founded() {
    StoreWorld store =
        new StoreWorld(
            3,
            "ring",
            "troupe.sharding.shards = 3",
            counters::entity,
            world -> {
              for (int node = 0; node < 3; node++) {
                assertThat(shards(world, node).all()).hasSize(3);
              }
            });
    store.all().get(0).configure(ConfigFactory.parseString("troupe.sharding.shards = 11"));

    store.run();
  }

  @Test
  void a_node_that_comes_gets_its_share_and_one_that_leaves_gives_up_all() {
    new StoreWorld(4, "ring", "troupe.sharding.shards = " + SHARDS, counters::entity, this::move)
        .run();
  }

  /** The node n4 is no founder. It comes twice: to an empty store, and to one with events. */
  private void move(StoreWorld world) {
    ShardingAdmin admin = ShardingAdmin.get(world.life(1).system());
    world.await("n4 lacks its share", () -> heldBy(world, N4) >= SHARE);
    assertThat(world.get(admin.drain(N4))).isInstanceOf(AdminResult.Done.class);
    world.await("n4 holds a shard", () -> heldBy(world, N4) == 0);
    assertThat(counters.countAll(world, 0)).isTrue();
    Offset beforeMoves = events(world, 0, Offset.noOffset()).get(Counters.IDS.size() - 1).offset();

    assertThat(world.get(admin.admit(N4))).isInstanceOf(AdminResult.Done.class);
    world.await("n4 lacks its share", () -> heldBy(world, N4) >= SHARE);
    assertThat(counters.countAll(world, 3)).isTrue();
    assertThat(world.get(admin.drain(N1))).isInstanceOf(AdminResult.Done.class);
    world.await("n1 holds a shard", () -> heldBy(world, N1) == 0);
    assertThat(counters.countAll(world, 0)).isTrue();
    world.all().get(0).crash(Loss.NOTHING);
    world.pass(Duration.ofSeconds(2));

    assertThat(shards(world, 3).all().stream().flatMap(shard -> shard.nodes().stream()).distinct())
        .hasSize(3)
        .doesNotContain(N1);
    assertThat(events(world, 3, beforeMoves))
        .as("W9: the events behind an offset that another node gave out before the moves")
        .extracting(EventEnvelope::sequenceNr)
        .hasSize(2 * Counters.IDS.size())
        .containsOnly(2L, 3L);
    for (int node = 1; node <= 3; node++) {
      assertThat(counters.countAll(world, node)).isTrue();
      assertThat(counters.counts().values()).containsOnly(3L + node);
    }
  }

  private static long heldBy(StoreWorld world, NodeId node) {
    return shards(world, 3).all().stream().filter(shard -> shard.nodes().contains(node)).count();
  }

  private static List<EventEnvelope<Long>> events(StoreWorld world, int node, Offset after) {
    ActorSystem<?> system = world.life(node).system();
    return world.get(
        PersistenceQuery.get(system)
            .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER)
            .<Long>currentEventsBySlices("Test", 0, 1023, after)
            .runWith(Sink.seq(), system));
  }
}
