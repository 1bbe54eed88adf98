package io.troupe.sharding.internal.shard.machine.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateOptions;
import io.troupe.persistence.state.StateDirectory;
import io.troupe.sharding.internal.shard.machine.storage.KeySource;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Filters share a bounded memory, and find every stored key however little of it they get. */
class RowFiltersTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 30_000, 1_000_000})
  void no_key_is_missed_while_filters_grow_restart_and_shrink(int maxBytes, @TempDir Path directory)
      throws IOException {
    long seed = Long.getLong("seed", 1);
    Random random = new Random(seed);
    try (StateDatabase database = StateDirectory.open(directory, StateOptions.ofBuffer(8 << 20))) {
      Overlay overlay = new Overlay(database);
      FilterMemory memory = new FilterMemory(maxBytes);
      RowFilters filters = new RowFilters(database, overlay, memory);
      List<byte[]> stored = new ArrayList<>();
      byte[] prefix = {1};
      FilteredKeys keys = filters.add(prefix, KeySource.OWN_KEY, stored::size);
      filters.reset();

      for (int round = 0; round < 150 || !stored.isEmpty(); round++) {
        for (int i = 0; round < 150 && i < 120; i++) {
          byte[] key = ShardKeys.numbered(prefix, random.nextLong());
          keys.add(key, new byte[0]);
          stored.add(key);
        }
        assertThat(random.ints(8, 0, stored.size()))
            .as("seed %d", seed)
            .allMatch(index -> keys.get(stored.get(index)).isPresent());
        for (int i = 0; i < (round < 150 ? 20 : 300); i++) {
          overlay.remove(stored.remove(random.nextInt(stored.size())), 0);
        }
        if (random.nextBoolean()) {
          overlay.write();
          filters.afterWrite();
          if (random.nextInt(50) == 0) {
            filters.reset();
          }
        } else if (random.nextInt(10) == 0) {
          filters.step();
        }
        assertThat(memory.heldBytes()).as("seed %d", seed).isBetween(0L, (long) maxBytes);
      }

      overlay.write();
      filters.step();
      filters.afterWrite();
      filters.step();
      assertThat(memory.heldBytes()).as("seed %d", seed).isLessThanOrEqualTo(8 << 10);
    }
  }

  @Test
  void memory_is_divided_by_keys_and_renewals_take_turns() {
    FilterMemory memory = new FilterMemory(1_000);
    FilterMemory.Account busy = memory.accountOf(new byte[] {1});
    FilterMemory.Account quiet = memory.accountOf(new byte[] {2});

    assertThat(busy.replace(busy.shareFor(70))).isEqualTo(800);
    assertThat(quiet.replace(quiet.shareFor(10))).isZero();
    assertThat(busy.replace(busy.shareFor(70))).isEqualTo(700);
    assertThat(quiet.replace(quiet.shareFor(10))).isEqualTo(100);

    assertThat(quiet.tryAdd(100)).isTrue();
    assertThat(busy.tryAdd(150)).isFalse();
    assertThat(quiet.replace(100)).isEqualTo(100);
    assertThat(busy.tryAdd(150)).isTrue();

    assertThat(memory.accountOf(new byte[] {1}).replace(0)).as("after a restart").isZero();
    assertThat(memory.heldBytes()).isEqualTo(100);
  }
}
