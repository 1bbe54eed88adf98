package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.ShardingAdmin;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.typed.EventEnvelope;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shards lie where the founders want them, and then follow the nodes that come and leave. */
@Tag("ci")
class PlacesTest extends StoreSteps {
  private static final int SHARDS = 7;
  private static final int SHARE = SHARDS * 3 / 4;
  private static final NodeId N1 = new NodeId("n1");
  private static final NodeId N4 = new NodeId("n4");

  private final Counters counters = new Counters();

  @Override
  Behavior<String> entity(EntityContext<String> place) {
    return counters.entity(place);
  }

  @Test
  @OwnWorld
  void one_node_with_a_mistake_does_not_decide_how_the_cluster_is_founded() {
    StoreWorld store =
        newWorld(
            3,
            "troupe.sharding.shards = 3",
            Optional.empty(),
            () -> {
              for (int node = 0; node < 3; node++) {
                assertThat(world.shardsAt(node)).hasSize(3);
              }
            });
    store.all().get(0).configure(ConfigFactory.parseString("troupe.sharding.shards = 11"));

    store.run();
  }

  /** The node n4 is no founder. It comes twice: to an empty store, and to one with events. */
  @Test
  @Given(nodes = 4, settings = "troupe.sharding.shards = " + SHARDS)
  void a_node_that_comes_gets_its_share_and_one_that_leaves_gives_up_all() {
    ShardingAdmin admin = world.admin(1);
    world.await("n4 lacks its share", () -> heldBy(N4) >= SHARE);
    requireDone(admin.drain(N4));
    world.await("n4 holds a shard", () -> heldBy(N4) == 0);
    assertThat(counters.countAll(world, 0)).isTrue();
    Offset beforeMoves = events(0, Offset.noOffset()).get(Counters.IDS.size() - 1).offset();

    requireDone(admin.admit(N4));
    world.await("n4 lacks its share", () -> heldBy(N4) >= SHARE);
    assertThat(counters.countAll(world, 3)).isTrue();
    requireDone(admin.drain(N1));
    world.await("n1 holds a shard", () -> heldBy(N1) == 0);
    assertThat(counters.countAll(world, 0)).isTrue();
    world.kill(0);
    world.pass(Duration.ofSeconds(2));

    assertThat(world.shardsAt(3).stream().flatMap(shard -> shard.nodes().stream()).distinct())
        .hasSize(3)
        .doesNotContain(N1);
    assertThat(events(3, beforeMoves))
        .as("W9: the events behind an offset that another node gave out before the moves")
        .extracting(EventEnvelope::sequenceNr)
        .hasSize(2 * Counters.IDS.size())
        .containsOnly(2L, 3L);
    for (int node = 1; node <= 3; node++) {
      assertThat(counters.countAll(world, node)).isTrue();
      assertThat(counters.counts().values()).containsOnly(3L + node);
    }
  }

  private long heldBy(NodeId node) {
    return world.shardsAt(3).stream().filter(shard -> shard.nodes().contains(node)).count();
  }

  private List<EventEnvelope<Long>> events(int node, Offset after) {
    ActorSystem<?> system = world.system(node);
    return world.get(
        world
            .journal(node)
            .<Long>currentEventsBySlices("Test", 0, 1023, after)
            .runWith(Sink.seq(), system));
  }
}
