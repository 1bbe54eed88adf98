package io.troupe.sharding.internal.cluster.health;

import static io.troupe.sharding.internal.cluster.health.Reports.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.ReplicaReport.Condition;
import io.troupe.protocols.GroupId;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.proto.ring.Replacement;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.ring.Finding;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class LostDisksCheckTest {
  private static Reports oneEmpty() {
    return new Reports("abcde").with("e", e -> e.condition = Condition.EMPTY);
  }

  private static String doubt(Reports reports) {
    return new LostDisks(reports.survey()).doubtAbout(id("e"), 1L << 30).orElse("");
  }

  @Test
  void only_the_groups_of_the_store_are_filled_also_while_a_minority_is_away() {
    Reports reports = oneEmpty().without("d");
    reports.ownGroup = "abe";

    assertThat(doubt(reports)).isEmpty();
    assertThat(new LostDisks(reports.survey()).groupsOf(id("e")))
        .map(GroupId::value)
        .containsExactly("ring", "shard-0", "shard-1");
  }

  @Test
  void anything_less_certain_waits_for_an_operator() {
    List<Finding> setAside = List.of(FindingCode.REPLICAS_SET_ASIDE.of("", ""));

    assertThat(doubt(oneEmpty().with("d", d -> d.condition = Condition.LOST_LOG)))
        .contains("[d, e] have all lost");
    assertThat(doubt(oneEmpty().with("d", d -> d.condition = Condition.OLD_COPY)))
        .contains("stale disk");
    assertThat(doubt(oneEmpty().with("d", d -> d.problems = setAside))).contains("stale disk");
    assertThat(doubt(oneEmpty().without("c").without("d"))).contains("a majority");
    assertThat(doubt(oneEmpty().without("a"))).contains("a leader");
    assertThat(doubt(oneEmpty().with("e", e -> e.disk = new NodeReport.Disk(2L << 30, 8L << 30))))
        .contains("no room");
  }

  @Test
  void the_record_of_a_replacement_keeps_its_bytes() {
    Replacement.Builder done = Replacement.newBuilder().setNode("e").setMillis(7).setIsDone(true);

    assertThat(Path.of("src/test/resources/golden/replacement-level-6.txt"))
        .content()
        .isEqualToIgnoringNewLines(
            HexFormat.of()
                    .formatHex(RingCommand.newBuilder().setReplacement(done).build().toByteArray())
                + HexFormat.of()
                    .formatHex(RingState.newBuilder().setReplacement(done).build().toByteArray()));
  }
}
