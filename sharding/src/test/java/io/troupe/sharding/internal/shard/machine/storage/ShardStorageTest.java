package io.troupe.sharding.internal.shard.machine.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.database.SortedEntries;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateDatabase.Changes;
import io.troupe.persistence.database.StateDatabase.Frozen;
import io.troupe.persistence.database.StateDatabase.Visitor;
import io.troupe.persistence.database.StateOptions;
import io.troupe.persistence.state.StateDirectory;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShardStorageTest {
  private static final ShardKeys KEYS = new ShardKeys(7);
  private static final byte[] SMALL = {1};

  @TempDir Path directory;

  private static byte[] key(char kind, int number) {
    return KEYS.of(kind, Integer.BYTES).putInt(number).array();
  }

  private static byte[] prefix(char kind) {
    return KEYS.of(kind, 0).array();
  }

  private StateDatabase open() throws IOException {
    return StateDirectory.open(directory, StateOptions.ofBuffer(4 << 20));
  }

  /** Returns up to so many entries of a scan, each as its key and the hash of its value. */
  private static List<String> first(int limit, Consumer<Visitor> scan) {
    List<String> found = new ArrayList<>();
    scan.accept((key, value) -> found.add(text(key, value)) && found.size() < limit);
    return found;
  }

  private static String text(byte[] key, ByteBuffer value) {
    return HexFormat.of().formatHex(key) + "=" + value.hashCode();
  }

  private static List<String> expected(Map<byte[], byte[]> entries, byte[] prefix, int limit) {
    return entries.entrySet().stream()
        .takeWhile(entry -> ShardKeys.hasPrefix(entry.getKey(), prefix))
        .limit(limit)
        .map(entry -> text(entry.getKey(), ByteBuffer.wrap(entry.getValue())))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 60, 400})
  void it_reads_like_a_map_whatever_is_slow(int numbers) throws IOException {
    long seed = Long.getLong("seed", 1);
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    long[] nanos = {0};
    LongSupplier clock = () -> nanos[0] += random.nextInt(12) == 0 ? random.nextInt(1 << 20) : 0;
    Supplier<byte[]> anyKey = () -> key((char) ('a' + random.nextInt(3)), random.nextInt(numbers));
    NavigableMap<byte[], byte[]> model = new TreeMap<>(Arrays::compareUnsigned);
    try (StateDatabase database = open()) {
      byte[] ofNextShard = new ShardKeys(8).applied();
      database.write(new Changes().put(ofNextShard, SMALL));
      for (int life = 0; life < 3; life++) {
        ShardStorage storage = new ShardStorage(database, 7, clock);
        List<String> before = expected(model, KEYS.all(), Integer.MAX_VALUE);
        try (Frozen frozen = storage.freeze()) {
          for (int step = 0; step < 400; step++) {
            storage.write(drawChanges(random, anyKey, model));
            byte[] from = anyKey.get();
            byte[] prefix = Arrays.copyOf(from, 4 + random.nextInt(6));
            int limit = 1 + random.nextInt(80);
            assertThat(first(limit, visitor -> storage.scan(from, prefix, visitor)))
                .isEqualTo(expected(model.tailMap(from), prefix, limit));
            assertThat(storage.get(from))
                .isEqualTo(Optional.ofNullable(model.get(from)).map(ByteBuffer::wrap));
          }
          assertThat(first(Integer.MAX_VALUE, it -> frozen.scan(KEYS.all(), it))).isEqualTo(before);
        }
      }

      ShardStorage storage = new ShardStorage(database, 7, clock);
      storage.scan(
          KEYS.all(),
          (key, value) -> {
            storage.write(new Changes().delete(key));
            return true;
          });
      assertThat(first(9, visitor -> database.scan(KEYS.all(), visitor)))
          .containsExactly(text(ofNextShard, ByteBuffer.wrap(SMALL)));
    }
  }

  private static Changes drawChanges(
      Random random, Supplier<byte[]> keys, Map<byte[], byte[]> model) {
    Changes changes = new Changes();
    for (int left = random.nextInt(6); left > 0; left--) {
      byte[] key = keys.get();
      if (random.nextBoolean()) {
        byte[] value = new byte[random.nextInt(4)];
        random.nextBytes(value);
        changes.put(key, value);
        model.put(key, value);
      } else {
        changes.delete(key);
        model.remove(key);
      }
    }
    return changes;
  }

  @Test
  void rows_and_blocks_are_read_and_replaced_each_for_itself() throws IOException {
    byte[] blocks = KEYS.allBlocks();
    byte[] block = ShardKeys.numbered(blocks, 1);
    try (StateDatabase database = open()) {
      database.write(new Changes().put(ShardKeys.numbered(new ShardKeys(8).allBlocks(), 1), SMALL));
      ShardStorage storage = new ShardStorage(database, 7, () -> 0);
      storage.write(
          new Changes().put(key('d', 1), SMALL).put(ShardKeys.numbered(blocks, 2), SMALL));

      storage.replace(blocks, ShardKeys.afterAllWith(blocks), it -> it.accept(block, SMALL));

      List<byte[]> found = new ArrayList<>();
      try (Frozen frozen = storage.freeze()) {
        for (byte[] prefix : KEYS.prefixes()) {
          storage.scan(prefix, (key, _) -> found.add(key));
          frozen.scan(prefix, (key, _) -> found.add(key));
        }
        frozen.seekEach(
            blocks, (key, _) -> Optional.of(ShardKeys.after(key)).filter(_ -> found.add(key)));
      }
      assertThat(found).containsExactly(key('d', 1), key('d', 1), block, block, block);
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 100", "3, 100", "0, 5", "3, 0"})
  void the_oldest_page_of_a_queue_passes_each_deleted_key_about_once(int stuck, int waiting)
      throws IOException {
    try (Tombstones database = new Tombstones(open())) {
      ShardStorage storage = new ShardStorage(database, 7, () -> 300 * database.passed);
      for (int job = 0; job < 6_000; job++) {
        Changes changes = new Changes().put(key('A', job), SMALL);
        storage.write(job - waiting < stuck ? changes : changes.delete(key('A', job - waiting)));
        if (job >= 5_000 && job % 50 == 0) {
          long before = database.passed;
          assertThat(first(20, it -> storage.scan(prefix('A'), prefix('A'), it)))
              .hasSize(Math.min(20, stuck + waiting));
          assertThat(database.passed - before).isLessThan(job == 5_000 ? 5_001 : 400);
        }
      }
    }
  }

  @Test
  void an_overlay_wants_to_be_written_when_scans_pass_its_deletions_again_and_again()
      throws IOException {
    try (StateDatabase database = open()) {
      Overlay overlay = new Overlay(database);
      IntStream.range(0, 60).forEach(number -> overlay.delete(key('A', number)));

      assertThat(overlay.startingWith(prefix('A'))).isEmpty();
      assertThat(overlay.slowsScans()).isFalse();
      assertThat(overlay.startingWith(prefix('A'))).isEmpty();
      assertThat(overlay.slowsScans()).isTrue();
      overlay.write();
      assertThat(overlay.slowsScans()).isFalse();
    }
  }

  @Test
  void many_ranges_take_bounded_memory_and_leave_the_one_that_saves_most() throws IOException {
    try (Tombstones database = new Tombstones(open())) {
      Changes changes = new Changes().put(prefix('B'), SMALL);
      IntStream.range(0, 100).forEach(number -> changes.delete(key('A', number)));
      database.write(changes);
      long[] calls = {0};
      SparseRanges ranges =
          new SparseRanges(
              database,
              () -> SparseRanges.SLOW_NANOS * (++calls[0] + database.passed),
              (key, value) -> false);
      ranges.scan(prefix('A'), prefix('A'), (key, value) -> true);
      for (int number = 0; number < 2_000; number += 2) {
        ranges.scan(key('C', number), key('C', number), (key, value) -> true);
      }
      ranges.scan(prefix('A'), prefix('A'), (key, value) -> true);

      assertThat(ranges.bytes()).isBetween(SparseRanges.MAX_BYTES / 2, SparseRanges.MAX_BYTES);
      assertThat(database.passed).isEqualTo(100);
    }
  }

  /** Counts the deleted keys that the scans of a database pass before any compaction. */
  private static final class Tombstones implements StateDatabase {
    private final StateDatabase database;
    private final NavigableSet<byte[]> deleted = new TreeSet<>(Arrays::compareUnsigned);
    private long passed;

    private Tombstones(StateDatabase database) {
      this.database = database;
    }

    @Override
    public void write(Changes changes) {
      database.write(changes);
      changes.forEach((key, value) -> value.ifPresentOrElse(any -> {}, () -> deleted.add(key)));
    }

    @Override
    public void scan(byte[] from, Visitor visitor) {
      byte[][] last = {from};
      boolean[] goesOn = {true};
      database.scan(
          from,
          (key, value) -> {
            passed += deleted.subSet(last[0], key).size();
            last[0] = key;
            goesOn[0] = visitor.visit(key, value);
            return goesOn[0];
          });
      passed += goesOn[0] ? deleted.tailSet(last[0]).size() : 0;
    }

    @Override
    public Optional<ByteBuffer> get(byte[] key) {
      return database.get(key);
    }

    @Override
    public void replace(byte[] from, byte[] to, SortedEntries entries) throws IOException {
      database.replace(from, to, entries);
    }

    @Override
    public Frozen freeze() {
      return database.freeze();
    }

    @Override
    public long mark() throws IOException {
      return database.mark();
    }

    @Override
    public boolean isDurable(long mark) throws IOException {
      return database.isDurable(mark);
    }

    @Override
    public void close() {
      database.close();
    }
  }
}
