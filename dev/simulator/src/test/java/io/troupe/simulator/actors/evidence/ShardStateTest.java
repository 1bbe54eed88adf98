package io.troupe.simulator.actors.evidence;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.simulator.InvariantViolation;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ShardStateTest {
  @Test
  void an_unknown_kind_of_key_fails_the_run() {
    NavigableMap<byte[], byte[]> entries = new TreeMap<>(Arrays::compareUnsigned);
    entries.put(new byte[] {0, 0, 0, 0, '?'}, new byte[0]);

    assertThatThrownBy(new ShardState(0, entries)::records)
        .isInstanceOf(InvariantViolation.class)
        .hasMessageContaining("keys of kind ?");
  }
}
