package io.troupe.sharding.internal.node.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.sharding.internal.proto.lease.LeaseRecord;
import io.troupe.sharding.internal.proto.store.StateRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaseFormatTest {
  private static final LeaseRecord HELD = StoredLease.heldBy(7, "a", Duration.ofSeconds(10));

  @Test
  void a_lease_has_the_same_bytes_as_ever() throws IOException {
    assertThat(List.of("free " + hex(StoredLease.FREE), "held " + hex(HELD)))
        .isEqualTo(Files.readAllLines(Path.of("src/test/resources/golden/lease-level-3.txt")));
    assertThat(StoredLease.decode("id", state(HELD))).isEqualTo(HELD);
  }

  @Test
  void a_lease_of_another_version_is_not_taken_for_free() {
    StateRecord newer = state(LeaseRecord.newBuilder().setVersion(2).build());

    assertThatThrownBy(() -> StoredLease.decode("id", newer))
        .hasMessageContaining("upgrade this node");
  }

  private static StateRecord state(LeaseRecord lease) {
    return StateRecord.newBuilder().setState(StoredLease.encode(lease)).build();
  }

  private static String hex(LeaseRecord lease) {
    return HexFormat.of().formatHex(StoredLease.encode(lease).toByteArray());
  }
}
