package io.troupe.sharding.internal.cluster.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.proto.ring.Erased;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.internal.proto.ring.Scrubbed;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class ErasureRecordsTest {
  private static final NodeId NODE = new NodeId("a");

  private final RingMachine ring = new RingMachine(state -> {});
  private final StringBuilder commands = new StringBuilder();

  private RingState apply(RingCommand.Builder command) {
    commands
        .append("command ")
        .append(HexFormat.of().formatHex(command.build().toByteArray()))
        .append('\n');
    return ring.apply(command.build(), 1);
  }

  private RingState erased(int shard) {
    return apply(RingCommand.newBuilder().setErased(Erased.newBuilder().addShards(shard)));
  }

  private RingState scrubbed(long upTo) {
    return apply(
        RingCommand.newBuilder().setScrubbed(Scrubbed.newBuilder().setNode("a").setUpTo(upTo)));
  }

  @Test
  void a_node_scrubs_the_shards_that_have_erased_anything_after_its_last_round() {
    erased(5);
    assertThat(ErasureRecords.dueAt(erased(3), NODE)).containsExactly(3, 5);
    assertThat(ErasureRecords.dueAt(scrubbed(1), NODE)).containsExactly(3);
    scrubbed(2);
    assertThat(ErasureRecords.dueAt(scrubbed(1), NODE)).as("after a late report").isEmpty();
  }

  @Test
  void the_bytes_are_those_of_level_2() {
    erased(5);
    String state = HexFormat.of().formatHex(scrubbed(1).toByteArray());

    assertThat(Path.of("src/test/resources/golden/ring-level-2-erased.txt"))
        .hasContent(commands + "state " + state);
  }
}
