package io.troupe.sharding.internal.shard.machine.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateDatabase.Changes;
import io.troupe.persistence.database.StateDatabase.Frozen;
import io.troupe.persistence.database.StateDatabase.Visitor;
import io.troupe.sharding.TestEngine;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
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
    return StateDatabase.open(directory, TestEngine.USUAL.options(4 << 20));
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
  void it_reads_like_a_map_whatever_is_slow_or_set_apart(int numbers) throws IOException {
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
        ShardStorage storage = new ShardStorage(database, 7, random::nextBoolean, clock);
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

      ShardStorage storage = new ShardStorage(database, 7, () -> false, clock);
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
        byte[] value = new byte[random.nextInt(8) == 0 ? LargeValues.MIN_BYTES : random.nextInt(4)];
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
  void a_large_value_lies_in_its_place_until_it_may_lie_as_in_the_golden_file() throws IOException {
    byte[] large = new byte[LargeValues.MIN_BYTES];
    try (StateDatabase database = open();
        InputStream golden = getClass().getResourceAsStream("/golden/large-value.txt")) {
      new ShardStorage(database, 7, () -> false, () -> 0)
          .write(new Changes().put(key('d', 1), large));
      assertThat(listing(database)).isEqualTo("000000076400000001 16384 bytes\n");

      ShardStorage storage = new ShardStorage(database, 7, () -> true, () -> 0);
      storage.write(new Changes().put(key('d', 1), large));
      assertThat(golden).hasContent(listing(database));

      database.write(new Changes().delete(HexFormat.of().parseHex("00000007f1640000000101")));
      assertThatThrownBy(() -> storage.get(key('d', 1)))
          .isInstanceOf(JournalException.Damaged.class);
    }
  }

  private static String listing(StateDatabase database) {
    StringBuilder lines = new StringBuilder();
    database.scan(
        KEYS.all(),
        (key, value) -> {
          byte[] bytes = new byte[value.remaining()];
          value.get(bytes);
          boolean isZero = Arrays.equals(bytes, new byte[bytes.length]);
          lines.append(HexFormat.of().formatHex(key)).append(' ');
          lines.append(isZero ? bytes.length + " bytes" : HexFormat.of().formatHex(bytes));
          lines.append('\n');
          return true;
        });
    return lines.toString();
  }

  /** The Java engine has the tables of the native one, and allocates each block that it reads. */
  @Test
  void a_small_read_reads_no_block_of_a_large_value() throws IOException {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    try (StateDatabase database = StateDatabase.open(directory, TestEngine.JAVA.options(4 << 20))) {
      ShardStorage storage = new ShardStorage(database, 7, () -> true, () -> 0);
      for (int number = 0; number < 12; number++) {
        storage.write(
            new Changes()
                .put(key('p', number), SMALL)
                .put(key('q', number % 4), new byte[1 << 20]));
      }
      long bytes = 0;
      for (int round = 0; round < 2; round++) { // the first loads classes
        long before = threads.getCurrentThreadAllocatedBytes();
        assertThat(first(99, it -> storage.scan(prefix('p'), prefix('p'), it))).hasSize(12);
        assertThat(first(99, it -> storage.scan(prefix('z'), prefix('z'), it))).isEmpty();
        assertThat(first(99, it -> database.scan(new ShardKeys(8).all(), it))).isEmpty();
        bytes = threads.getCurrentThreadAllocatedBytes() - before;
      }
      assertThat(bytes).isLessThan(500_000);
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 100", "3, 100", "0, 5", "3, 0"})
  void the_oldest_page_of_a_queue_passes_each_deleted_key_about_once(int stuck, int waiting)
      throws IOException {
    try (Tombstones database = new Tombstones(open())) {
      ShardStorage storage = new ShardStorage(database, 7, () -> true, () -> 300 * database.passed);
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
