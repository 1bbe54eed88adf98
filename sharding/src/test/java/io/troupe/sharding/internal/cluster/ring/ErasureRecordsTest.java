package io.troupe.sharding.internal.cluster.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.ring.KeySpace;
import io.troupe.protocols.ring.RingMember;
import io.troupe.protocols.ring.TokenHash;
import io.troupe.sharding.internal.proto.ring.Erased;
import io.troupe.sharding.internal.proto.ring.Founding;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.internal.proto.ring.Row;
import io.troupe.sharding.internal.proto.ring.Scrubbed;
import io.troupe.sharding.internal.proto.ring.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ErasureRecordsTest {
  private static final NodeId NODE = new NodeId("a");
  private static final UUID VOLUME = new UUID(0, 1);
  private static final UUID EMPTY = new UUID(0, 2);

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
    assertThat(ErasureRecords.dueAt(erased(3), NODE, VOLUME)).containsExactly(3, 5);
    assertThat(ErasureRecords.dueAt(scrubbed(1), NODE, VOLUME)).containsExactly(3);
    scrubbed(2);
    assertThat(ErasureRecords.dueAt(scrubbed(1), NODE, VOLUME)).as("after a late report").isEmpty();
  }

  private RingState scrubbed(long upTo, UUID directory) {
    Scrubbed.Builder report = Scrubbed.newBuilder().setNode("a").setUpTo(upTo);
    return apply(
        RingCommand.newBuilder()
            .setScrubbed(report.setDirectory(ErasureRecords.numberOf(directory))));
  }

  @Test
  void a_round_counts_only_for_the_directory_in_which_it_was_made() throws IOException {
    Table table = Table.newBuilder().setEpoch(1).addRows(Row.newBuilder().addNodes("a")).build();
    Founding founding =
        RingRecords.founding(
            List.of(RingMember.of(NODE)), new KeySpace(TokenHash.values()[0], 2), 1);
    RingState.Builder store = RingState.newBuilder().setFounding(founding);
    ring.restore(
        store
            .setTable(table.toBuilder().addRows(table.getRows(0)))
            .build()
            .toByteString()
            .newInput());
    erased(0);
    scrubbed(1, EMPTY);
    RingState state = erased(1);

    assertThat(ErasureRecords.dueAt(state, NODE, EMPTY)).containsExactly(1);
    assertThat(ErasureRecords.dueAt(state, NODE, VOLUME)).containsExactly(0, 1);

    scrubbed(2, EMPTY);
    assertThat(ErasureRecords.dueAt(scrubbed(1, VOLUME), NODE, VOLUME)).containsExactly(1);
  }

  @Test
  void a_directory_has_the_bytes_of_level_7() {
    erased(5);
    String state = HexFormat.of().formatHex(scrubbed(1, VOLUME).toByteArray());

    assertThat(Path.of("src/test/resources/golden/ring-level-7-scrubbed.txt"))
        .hasContent(commands + "state " + state);
  }

  @Test
  void the_bytes_are_those_of_level_2() {
    erased(5);
    String state = HexFormat.of().formatHex(scrubbed(1).toByteArray());

    assertThat(Path.of("src/test/resources/golden/ring-level-2-erased.txt"))
        .hasContent(commands + "state " + state);
  }
}
