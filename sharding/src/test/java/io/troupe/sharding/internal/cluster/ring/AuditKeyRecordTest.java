package io.troupe.sharding.internal.cluster.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.proto.backup.Manifest;
import io.troupe.sharding.internal.proto.ring.AuditKey;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import troupe.shaded.protobuf.ByteString;
import troupe.shaded.protobuf.MessageLite;

/** The ring group's record of the key of the audit trail. */
class AuditKeyRecordTest {
  private final RingMachine machine = new RingMachine(_ -> {});

  @Test
  void the_first_key_stays_until_that_of_a_backup_replaces_it() {
    machine.apply(command("first", false), 1);

    assertThat(machine.apply(command("second", false), 2).getAuditKey().toStringUtf8())
        .isEqualTo("first");
    assertThat(machine.apply(command("restored", true), 3).getAuditKey().toStringUtf8())
        .isEqualTo("restored");
  }

  @Test
  void the_key_has_the_bytes_of_level_8() {
    RingCommand command = command("key", true);
    RingState state = machine.apply(command, 1);
    Manifest manifest =
        Manifest.newBuilder().setNeedsLevel7(true).setAuditKey(state.getAuditKey()).build();

    assertThat(Path.of("src/test/resources/golden/audit-key-level-8.txt"))
        .hasContent(
            "command %s\nstate %s\nmanifest %s".formatted(hex(command), hex(state), hex(manifest)));
  }

  private static RingCommand command(String key, boolean isRestored) {
    return RingCommand.newBuilder()
        .setAuditKey(
            AuditKey.newBuilder().setKey(ByteString.copyFromUtf8(key)).setIsRestored(isRestored))
        .build();
  }

  private static String hex(MessageLite message) {
    return HexFormat.of().formatHex(message.toByteArray());
  }
}
