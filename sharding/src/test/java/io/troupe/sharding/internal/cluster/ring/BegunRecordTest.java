package io.troupe.sharding.internal.cluster.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.ring.Begun;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.internal.proto.ring.Row;
import io.troupe.sharding.internal.proto.ring.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The ring group's record of the shards that have begun. */
class BegunRecordTest {
  private static final Row NEW = Row.newBuilder().addNodes("a").build();

  private static RingCommand begun(Integer... shards) {
    return RingCommand.newBuilder()
        .setBegun(Begun.newBuilder().addAllShards(List.of(shards)))
        .build();
  }

  private static RingMachine machineWith(Row... rows) throws IOException {
    Table table = Table.newBuilder().setEpoch(1).addAllRows(List.of(rows)).build();
    RingMachine machine = new RingMachine(changed -> {});
    machine.restore(RingState.newBuilder().setTable(table).build().toByteString().newInput());
    return machine;
  }

  @Test
  void a_shard_has_begun_once_it_is_recorded_or_has_moved() throws IOException {
    RingMachine machine = machineWith(NEW, NEW, NEW.toBuilder().setMoved(true).build());

    RingState state = machine.apply(begun(0), 1);

    assertThat(IntStream.range(0, 3).filter(shard -> RingRecords.hasBegun(state, shard)))
        .containsExactly(0, 2);
    assertThat(state.getTable().getEpoch()).isEqualTo(1);
  }

  @Test
  void a_repeated_record_and_an_unknown_shard_change_nothing() throws IOException {
    RingMachine machine = machineWith(NEW, NEW);
    RingState state = machine.apply(begun(0), 1);

    assertThat(machine.apply(begun(0, 2, -1), 2)).isEqualTo(state);
  }

  @Test
  void the_record_has_the_bytes_of_level_7() throws IOException {
    Row row = machineWith(NEW).apply(begun(0), 1).getTable().getRows(0);

    assertThat(Path.of("src/test/resources/golden/begun-level-7.txt"))
        .hasContent(
            "command %s\nrow %s"
                .formatted(
                    HexFormat.of().formatHex(begun(0, 2).toByteArray()),
                    HexFormat.of().formatHex(row.toByteArray())));
  }
}
