package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.RingMember;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ring.Placement;
import io.troupe.simulator.NetworkFault;
import io.troupe.simulator.Target;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A store of four nodes, of which n4 is cut off. */
@Steps.Given(nodes = 4, settings = "troupe.sharding.replace-after = 21s")
@Tag("ci")
class AbsentNodeTest extends StoreSteps {
  private static final Duration STEP = Duration.ofSeconds(4);

  /** The test begins a step after the cut. */
  @Override
  void prepare() {
    new NetworkFault.Isolate(Target.node(3), Duration.ofHours(1).toNanos()).strike(world);
    world.pass(STEP);
  }

  @Test
  void it_is_replaced_in_time_although_the_ring_changes_its_leader_meanwhile() {
    for (int step = 1; step <= 6; step++) {
      assertThat(members()).hasSize(step < 6 ? 4 : 3);
      int leader = world.leader().orElseThrow();
      world.transferLeadership(leader, (leader + 1) % 3);
      world.pass(STEP);
      assertThat(world.leader().orElseThrow()).isNotEqualTo(leader);
    }
  }

  @Test
  void it_is_no_room_for_the_shards_of_another_node() {
    assertThat(drain("n3"))
        .succeedsWithin(Duration.ZERO)
        .isInstanceOf(AdminResult.Refused.class)
        .asString()
        .contains("n3 cannot be drained", "[n4]");
    assertThat(members()).hasSize(4);
  }

  @Test
  void it_can_be_drained() {
    assertThat(drain("n4")).succeedsWithin(Duration.ZERO).isInstanceOf(AdminResult.Done.class);
    assertThat(members()).containsExactly("n1", "n2", "n3");
  }

  private CompletableFuture<AdminResult<Placement>> drain(String node) {
    CompletableFuture<AdminResult<Placement>> decided =
        world.admin(0).drain(new NodeId(node)).toCompletableFuture();
    world.pass(STEP);
    return decided;
  }

  private List<String> members() {
    return placement().members().stream().map(RingMember::node).map(NodeId::value).toList();
  }
}
