package io.troupe.sharding.internal.entity.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.entity.KeyOutcome;
import io.troupe.sharding.internal.proto.entity.Keying;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.proto.rows.DueOrder;
import io.troupe.sharding.internal.proto.rows.DueRange;
import io.troupe.sharding.internal.proto.rows.EntityKey;
import io.troupe.sharding.internal.proto.rows.KeyState;
import io.troupe.sharding.internal.proto.rows.ReadDue;
import io.troupe.sharding.internal.proto.rows.SendSeen;
import io.troupe.sharding.internal.shard.machine.rows.WaitCause;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import troupe.shaded.protobuf.MessageLite;

class DeliveryFormatTest {
  @Test
  void the_query_for_a_page_of_an_index_keeps_its_bytes() throws IOException {
    ReadDue.Builder query = ReadDue.newBuilder().setNow(9).setLimit(50);
    query.getRangeBuilder().setIndex(DueOrder.FAILING).setTime(2).setNumber(3);

    try (InputStream golden = getClass().getResourceAsStream("/golden/deliveries-level-5.txt")) {
      assertThat(HexFormat.of().formatHex(query.build().toByteArray()))
          .isEqualTo(new String(golden.readAllBytes(), UTF_8).strip());
    }
  }

  @Test
  void the_fields_of_attempts_and_the_reason_for_a_stashed_command_keep_their_bytes()
      throws IOException {
    Stream<String> fields =
        Stream.<MessageLite.Builder>of(
                Keying.newBuilder().setAwaitsRoom(true).setTerm(7),
                KeyOutcome.newBuilder().setIsOwnFailure(true),
                ReadDue.newBuilder()
                    .setRange(
                        DueRange.newBuilder().setIndex(DueOrder.TIMED).setTime(2).setNumber(3)),
                ReadDue.newBuilder().setOnly(DeliveryId.newBuilder().setNumber(4)),
                EntityKey.newBuilder().setSeen(SendSeen.newBuilder().setPassed(5)),
                KeyState.newBuilder().setMayHaveExpired(false))
            .map(it -> HexFormat.of().formatHex(it.build().toByteArray()));

    try (InputStream golden = getClass().getResourceAsStream("/golden/deliveries-level-4.txt")) {
      assertThat(Stream.concat(fields, Stream.of(WaitCause.stashed())))
          .containsExactlyElementsOf(new String(golden.readAllBytes(), UTF_8).lines().toList());
    }
  }
}
