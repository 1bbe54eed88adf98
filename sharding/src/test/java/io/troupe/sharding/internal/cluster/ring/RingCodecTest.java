package io.troupe.sharding.internal.cluster.ring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.internal.proto.ring.Table;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RingCodecTest {
  @Test
  void the_largest_table_of_a_hundred_nodes_with_the_longest_names_fits_into_a_message() {
    RingState state = state(4093);
    RingCommand publish = RingCommand.newBuilder().setPublish(state.getTable()).build();

    byte[] command = RingCodec.ofCommands().encode(publish);
    byte[] reply = RingCodec.ofStates().encode(state);

    assertThat(List.of(command.length, reply.length)).allMatch(bytes -> bytes < 64 << 10);
    assertThat(RingCodec.ofCommands().decode(ByteBuffer.wrap(command))).isEqualTo(publish);
    assertThat(decode(reply)).isEqualTo(state);
  }

  @Test
  void only_a_large_state_is_compressed() {
    RingState small = RingState.newBuilder().addKeepers("a").build();

    assertThat(RingCodec.ofStates().encode(small)).isEqualTo(small.toByteArray());
    assertThat(RingCodec.ofStates().encode(state(509)).length).isLessThan(16 << 10);
  }

  /** Only reading is compared, as the bytes depend on the JDK's zlib. */
  @Test
  void the_golden_file_is_read_and_no_part_of_it_is() throws IOException {
    byte[] bytes =
        HexFormat.of()
            .parseHex(
                Files.readString(Path.of("src/test/resources/golden/ring-compressed.txt")).strip());

    assertThat(decode(bytes))
        .isEqualTo(RingState.newBuilder().addKeepers("a").setVersion(7).build());
    assertThatThrownBy(() -> RingState.parseFrom(bytes)).isInstanceOf(IOException.class);
    for (int length = 1; length < bytes.length; length++) {
      byte[] part = Arrays.copyOf(bytes, length);
      assertThatThrownBy(() -> decode(part)).isInstanceOf(IllegalArgumentException.class);
    }
  }

  private static RingState decode(byte[] bytes) {
    return RingCodec.ofStates().decode(ByteBuffer.wrap(bytes));
  }

  private static RingState state(int shards) {
    Random random = new Random(1);
    List<NodeId> nodes = new ArrayList<>();
    for (int node = 0; node < 100; node++) {
      byte[] name = new byte[32];
      random.nextBytes(name);
      nodes.add(new NodeId(HexFormat.of().formatHex(name)));
    }
    Table.Builder table = Table.newBuilder();
    for (int shard = 0; shard < shards; shard++) {
      Collections.shuffle(nodes, random);
      table.addRows(RingRecords.row(nodes.subList(0, 3)));
    }
    return RingState.newBuilder().setTable(table).build();
  }
}
