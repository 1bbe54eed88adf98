package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.persistence.database.StateDatabase;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * Reads many keys in their order, which costs less than a look-up of each: a long run of neighbours
 * takes one scan, and the engine gets the other keys together. Serves one batch of one page.
 */
final class SortedReads {
  /** The start of a scan costs about as much as it saves for so many keys. */
  private static final int MIN_RUN = 12;

  /** No more is read ahead. Values may be far larger than their reader has expected. */
  private static final int MAX_BYTES = 2 * PageBuilder.MAX_BYTES;

  private final StateDatabase database;
  private final NavigableMap<byte[], ByteBuffer> values = new TreeMap<>(Arrays::compareUnsigned);
  private long bytes;

  /**
   * @param keys in any order, each once
   * @param areNeighbours whether the second key is likely to be stored right behind the first
   */
  SortedReads(
      StateDatabase database, List<byte[]> keys, BiPredicate<byte[], byte[]> areNeighbours) {
    this.database = database;
    List<byte[]> sorted = new ArrayList<>(keys);
    sorted.sort(Arrays::compareUnsigned);
    List<byte[]> scattered = new ArrayList<>();
    for (int from = 0, to; from < sorted.size() && bytes < MAX_BYTES; from = to) {
      to = from + 1;
      while (to < sorted.size() && areNeighbours.test(sorted.get(to - 1), sorted.get(to))) {
        to++;
      }
      List<byte[]> run = sorted.subList(from, to);
      scattered.addAll(run.subList(run.size() < MIN_RUN ? 0 : scan(run), run.size()));
    }
    if (bytes < MAX_BYTES) {
      database.getAll(scattered, this::keep);
    }
  }

  /** Returns how many of the keys it has read. Any other key ends the scan. */
  private int scan(List<byte[]> run) {
    int[] read = {0};
    database.scan(
        run.get(0),
        (key, value) ->
            Arrays.equals(key, run.get(read[0]))
                && keep(run.get(read[0]++), value)
                && read[0] < run.size());
    return read[0];
  }

  private boolean keep(byte[] key, ByteBuffer value) {
    values.put(key, value);
    bytes += value.remaining();
    return bytes < MAX_BYTES;
  }

  /** Returns the value of any key, as the database does. */
  Optional<ByteBuffer> get(byte[] key) {
    ByteBuffer value = values.get(key);
    return value == null ? database.get(key) : Optional.of(value.duplicate());
  }
}
