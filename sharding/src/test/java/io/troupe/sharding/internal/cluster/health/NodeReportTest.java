package io.troupe.sharding.internal.cluster.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.ReplicaReport.Condition;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class NodeReportTest {
  @Test
  void a_node_is_fit_to_lead_a_shard_only_as_a_voter_that_keeps_up() {
    assertThat(isUnfit(node -> {})).isFalse();
    assertThat(isUnfit(node -> node.hasShards = false)).isTrue();
    assertThat(isUnfit(node -> node.condition = Condition.EMPTY)).isTrue();
    assertThat(isUnfit(node -> node.condition = Condition.NO_VOTER)).isTrue();
    assertThat(isUnfit(node -> node.keepsUp = false)).isTrue();
  }

  private static boolean isUnfit(Consumer<Reports.Node> change) {
    return new Reports().with("b", change).report("b").isUnfitToLead(0);
  }
}
