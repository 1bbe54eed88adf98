package io.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.database.KeyRanges.Range;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompactionTest {
  private static final int VALUE_BYTES = 4000;

  @TempDir Path directory;

  private static byte[] key(int number) {
    return ByteBuffer.allocate(1 + Integer.BYTES).put((byte) 'k').putInt(number).array();
  }

  /** The tables of these writes fit between the two groups of tables that are being merged. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void writes_into_a_gap_of_a_range_that_is_being_compacted_are_all_kept(boolean useNative)
      throws IOException {
    int edge = 150;
    int far = 1_000_000;
    try (Database database =
        FoundDatabase.create(directory.resolve("db"), DatabaseOptions.of(useNative, 64 << 10))) {
      for (int first : new int[] {0, far, 0, far}) {
        Puts puts = new Puts();
        IntStream.range(first, first + edge).forEach(n -> puts.put(key(n), new byte[VALUE_BYTES]));
        database.write(List.of(puts));
        database.makeTable();
      }

      CompletableFuture<?> compaction =
          CompletableFuture.runAsync(() -> database.compact(key(0), key(2 * far)));
      int next = edge;
      while (!compaction.isDone() && next < edge + 100) {
        database.write(List.of(new Puts().put(key(next++), new byte[70_000])));
      }
      compaction.join();
      database.write(List.of(new Puts().put(key(next++), new byte[1])));

      for (int number = 0; number < next; number++) {
        assertThat(database.get(key(number))).as("key %d", number).isNotNull();
      }
      assertThat(database.get(key(far))).isNotNull();
    }
  }

  @Test
  void requests_that_overlap_are_merged() {
    KeyRanges ranges = new KeyRanges();
    ranges.add(new Range(key(5), key(7)));
    ranges.add(new Range(key(20), key(21)));
    ranges.add(new Range(key(1), key(2)));
    ranges.add(new Range(key(2), key(9)));

    assertThat(ranges.takeAll().stream().flatMap(range -> List.of(range.from, range.to).stream()))
        .containsExactly(key(1), key(9), key(20), key(21));
    assertThat(ranges.isEmpty()).isTrue();
  }

  @Test
  void any_number_of_requests_takes_bounded_memory_and_none_is_dropped() {
    KeyRanges ranges = new KeyRanges();
    for (int number = 0; number < 3000; number += 3) {
      ranges.add(new Range(key(number), key(number + 1)));
    }

    List<Range> all = ranges.takeAll();

    assertThat(all).hasSize(KeyRanges.MAX_RANGES);
    for (int number = 0; number < 3000; number += 3) {
      byte[] from = key(number);
      byte[] to = key(number + 1);
      assertThat(all)
          .anyMatch(range ->
              Arrays.compareUnsigned(range.from, from) <= 0
                  && Arrays.compareUnsigned(to, range.to) <= 0);
    }
  }
}
