package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.RingMember;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.ring.Placement;
import io.troupe.simulator.NetworkFault;
import io.troupe.simulator.Target;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** A store of four nodes, of which n4 is cut off. */
class AbsentNodeTest {
  private static final Duration STEP = Duration.ofSeconds(4);

  @Test
  void it_is_replaced_in_time_although_the_ring_changes_its_leader_meanwhile() {
    run(
        world -> {
          for (int step = 1; step <= 6; step++) {
            assertThat(members(world)).hasSize(step < 6 ? 4 : 3);
            int leader = world.leader().orElseThrow();
            world.transferLeadership(leader, (leader + 1) % 3);
            world.pass(STEP);
            assertThat(world.leader().orElseThrow()).isNotEqualTo(leader);
          }
        });
  }

  @Test
  void it_is_no_room_for_the_shards_of_another_node() {
    run(
        world -> {
          assertThat(drain(world, "n3"))
              .succeedsWithin(Duration.ZERO)
              .isInstanceOf(AdminResult.Refused.class)
              .asString()
              .contains("n3 cannot be drained", "[n4]");
          assertThat(members(world)).hasSize(4);
        });
  }

  @Test
  void it_can_be_drained() {
    run(
        world -> {
          assertThat(drain(world, "n4"))
              .succeedsWithin(Duration.ZERO)
              .isInstanceOf(AdminResult.Done.class);
          assertThat(members(world)).containsExactly("n1", "n2", "n3");
        });
  }

  /** The test begins a step after the cut. */
  private static void run(Consumer<StoreWorld> test) {
    Consumer<StoreWorld> cut =
        world -> {
          new NetworkFault.Isolate(Target.node(3), Duration.ofHours(1).toNanos()).strike(world);
          world.pass(STEP);
        };
    String settings = "troupe.sharding.replace-after = 21s";
    new StoreWorld(4, "ring", settings, place -> Behaviors.ignore(), cut.andThen(test)).run();
  }

  private static CompletableFuture<AdminResult<Placement>> drain(StoreWorld world, String node) {
    CompletableFuture<AdminResult<Placement>> decided =
        ShardingAdmin.get(world.life(0).system()).drain(new NodeId(node)).toCompletableFuture();
    world.pass(STEP);
    return decided;
  }

  private static List<String> members(StoreWorld world) {
    return store(world).ring().placement().orElseThrow().members().stream()
        .map(RingMember::node)
        .map(NodeId::value)
        .toList();
  }

  private static StoreNode store(StoreWorld world) {
    return StoreNode.get(world.life(0).system());
  }
}
