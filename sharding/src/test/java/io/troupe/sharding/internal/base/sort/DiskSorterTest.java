package io.troupe.sharding.internal.base.sort;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiskSorterTest {
  private record Entry(long key, int place, int bytes) {}

  /** With the least memory, runs are merged on two levels before the end. */
  @ParameterizedTest
  @ValueSource(ints = {100, 1 << 20, 1 << 30})
  void entries_come_by_key_and_those_with_one_key_as_they_were_added(
      int memoryBytes, @TempDir Path directory) throws IOException {
    Random random = new Random(memoryBytes);
    List<Entry> added = new ArrayList<>();
    List<Entry> sorted = new ArrayList<>();
    try (DiskSorter sorter = new DiskSorter(directory, memoryBytes)) {
      for (int place = 0; place < 1_200; place++) {
        Entry entry = new Entry(random.nextInt(-50, 50), place, place % 300 == 0 ? 300_000 : 1_000);
        added.add(entry);
        sorter.add(entry.key(), ByteBuffer.allocate(entry.bytes()).putInt(place).array());
      }
      sorter.drain((key, value) ->
          sorted.add(new Entry(key, ByteBuffer.wrap(value).getInt(), value.length)));
    }

    added.sort(Comparator.comparingLong(Entry::key));
    assertThat(sorted).isEqualTo(added);
    assertThat(directory).isEmptyDirectory();
  }
}
