package io.troupe.persistence.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.troupe.persistence.DataDirectoryException;
import io.troupe.persistence.Directories;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.SortedEntries;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateDatabase.Changes;
import io.troupe.persistence.database.StateDatabase.Frozen;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test runs with its keys in each family. The key {@link #APPLIED} is always a row. */
@ParameterizedClass
@ValueSource(bytes = {'k', (byte) 0xE5})
@Timeout(120)
class StateDatabaseTest {
  private static final int WRITE_BUFFER_BYTES = 64 << 10;
  private static final byte[] APPLIED = {'a'};

  @TempDir Path directory;
  @Parameter byte firstByte;

  private StateDatabase open() throws IOException {
    return Steps.open(directory.resolve("state"), WRITE_BUFFER_BYTES);
  }

  private byte[] key(long number) {
    return ByteBuffer.allocate(1 + Long.BYTES).put(firstByte).putLong(number).array();
  }

  private static byte[] bytes(long number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }

  private void writeUpTo(StateDatabase database, long from, long to) {
    for (long number = from; number <= to; number++) {
      database.write(new Changes().put(key(number), new byte[500]).put(APPLIED, bytes(number)));
    }
  }

  private static long applied(StateDatabase database) {
    return database.get(APPLIED).map(ByteBuffer::getLong).orElse(0L);
  }

  private List<Long> numbers(StateDatabase database) {
    List<Long> found = new ArrayList<>();
    database.scan(key(0), (key, value) -> found.add(ByteBuffer.wrap(key, 1, 8).getLong()));
    return found;
  }

  @Test
  void what_was_written_can_be_read_at_once_in_order() throws IOException {
    try (StateDatabase database = open()) {
      database.write(new Changes().put(key(2), bytes(20)).put(key(1), bytes(10)));
      database.write(new Changes().put(key(3), bytes(30)).delete(key(2)));

      assertThat(numbers(database)).containsExactly(1L, 3L);
      assertThat(database.get(key(3)).map(ByteBuffer::getLong)).contains(30L);
      assertThat(database.get(key(2))).isEqualTo(Optional.empty());
    }
  }

  /** Who waits for it may refuse all changes until then. */
  @Test
  @Tag("ci")
  void a_small_change_becomes_durable_without_another() throws IOException {
    try (StateDatabase database = open()) {
      writeUpTo(database, 1, 1);
      long mark = database.mark();

      long began = System.nanoTime();
      while (!database.isDurable(mark)) {
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofMinutes(1));
        LockSupport.parkNanos(1_000_000);
      }
    }
  }

  @Test
  void after_a_crash_there_are_all_changes_up_to_some_moment_and_what_was_durable_is_among_them()
      throws IOException {
    long durable = 0;
    long written = 0;
    try (StateDatabase database = open()) {
      while (durable == 0) {
        written += 100;
        writeUpTo(database, written - 99, written);
        long mark = database.mark();
        long marked = written;
        while (written < marked + 1000 && durable == 0) {
          writeUpTo(database, written + 1, written + 1);
          written++;
          durable = database.isDurable(mark) ? marked : 0;
        }
      }
    }

    // To close it syncs nothing either: an opening looks at the tables only.
    try (StateDatabase database = open()) {
      long applied = applied(database);
      assertThat(applied).isBetween(durable, written);
      assertThat(numbers(database)).hasSize((int) applied).endsWith(applied);
    }
  }

  @Test
  void only_a_hurried_mark_has_a_table_made_at_once() throws IOException {
    try (StateDatabase database = open()) {
      writeUpTo(database, 1, 1);
      long mark = database.mark();
      assertThat(database.isDurable(mark)).isFalse();
      assertThat(Steps.tablesIn(directory.resolve("state"))).isEmpty();

      database.hurry(mark);

      while (Steps.tablesIn(directory.resolve("state")).isEmpty()) { // nobody asks meanwhile
        LockSupport.parkNanos(1_000_000);
      }
      while (!database.isDurable(mark)) {
        LockSupport.parkNanos(1_000_000);
      }
    }
    try (StateDatabase database = open()) {
      assertThat(numbers(database)).containsExactly(1L);
    }
  }

  @Test
  void scans_and_seeks_go_from_the_rows_on_to_the_events() throws IOException {
    try (StateDatabase database = open()) {
      writeUpTo(database, 1, 9);
      database.write(new Changes().delete(key(4)));
      try (Frozen frozen = database.freeze()) {
        database.write(new Changes().delete(key(7)));
        List<Long> found = new ArrayList<>();
        StateDatabase.Seeker everyOther =
            (key, _) -> {
              found.add(key.length == 1 ? 0 : ByteBuffer.wrap(key).getLong(1));
              return Optional.of(key(found.getLast() + 2));
            };

        frozen.seekEach(APPLIED, everyOther);
        database.seekEach(APPLIED, everyOther);

        assertThat(found).containsExactly(0L, 2L, 5L, 7L, 9L, 0L, 2L, 5L, 8L);
      }
      List<byte[]> keys = new ArrayList<>();
      database.scan(APPLIED, (key, _) -> keys.add(key) && keys.size() < 2);
      database.scan(APPLIED, APPLIED, (key, _) -> keys.add(key));
      database.scan(key(9), new byte[] {firstByte}, (key, _) -> keys.add(key));
      assertThat(keys).containsExactly(APPLIED, key(1), APPLIED, key(9));
    }
  }

  @Test
  void a_range_may_reach_from_the_rows_into_the_events() throws IOException {
    try (StateDatabase database = open()) {
      writeUpTo(database, 1, 9);

      database.replace(
          APPLIED,
          key(9),
          consumer -> {
            consumer.accept(APPLIED, bytes(20));
            consumer.accept(key(2), new byte[50_000]);
          });

      assertThat(applied(database)).isEqualTo(20);
      assertThat(numbers(database)).containsExactly(2L, 9L);
      assertThat(database.approximateBytes(APPLIED, key(10))).isGreaterThan(50_000);
    }
  }

  @Test
  void what_is_frozen_does_not_change() throws IOException {
    try (StateDatabase database = open()) {
      writeUpTo(database, 1, 10);
      try (Frozen frozen = database.freeze()) {
        writeUpTo(database, 11, 500);
        for (long number = 1; number <= 10; number++) {
          database.write(new Changes().delete(key(number)));
        }

        List<Long> found = new ArrayList<>();
        frozen.scan(key(0), (key, value) -> found.add(ByteBuffer.wrap(key, 1, 8).getLong()));

        assertThat(found).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L);
        assertThat(frozen.get(key(10))).isPresent();
        assertThat(frozen.get(key(11))).isEmpty();
      }
      assertThat(numbers(database)).startsWith(11L);
    }
  }

  @Test
  void a_frozen_scan_begins_at_its_key_wherever_the_last_one_has_ended() throws IOException {
    try (StateDatabase database = open()) {
      writeUpTo(database, 1, 10);
      database.write(new Changes().delete(key(3)));
      List<Long> found = new ArrayList<>();

      try (Frozen frozen = database.freeze()) {
        for (long from : new long[] {1, 2, 3, 4, 6, 7, 2, 10, 11, 10}) {
          frozen.scan(key(from), (key, value) -> !found.add(ByteBuffer.wrap(key, 1, 8).getLong()));
        }
      }

      assertThat(found).containsExactly(1L, 2L, 4L, 4L, 6L, 7L, 2L, 10L, 10L);
    }
  }

  @Test
  void what_is_still_frozen_does_not_keep_the_database_open() throws IOException {
    StateDatabase database = open();
    Frozen frozen = database.freeze();

    database.close();
    frozen.close();

    assertThatExceptionOfType(JournalException.Unavailable.class)
        .isThrownBy(() -> frozen.scan(key(0), (key, value) -> true));
    open().close();
  }

  @Test
  void an_altered_value_is_reported() throws IOException {
    try (StateDatabase database = open()) {
      writeUpTo(database, 1, 1000);
    }
    flipBit(liveTable());

    assertThatExceptionOfType(JournalException.Damaged.class)
        .isThrownBy(() -> {
          try (StateDatabase database = open()) {
            numbers(database);
          }
        });
  }

  /** Leaves a closed database whose first entries are in a table. Too few for a compaction. */
  private void writeTable() throws IOException {
    try (StateDatabase database = open()) {
      writeUpTo(database, 1, 2);
      long mark = database.mark();
      writeUpTo(database, 3, 150);
      database.hurry(mark);
      while (!database.isDurable(mark)) {
        LockSupport.parkNanos(1_000_000);
      }
    }
  }

  private static void flipBit(Path table) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
      file.seek(300);
      int old = file.read();
      file.seek(300);
      file.write(old ^ 1);
    }
  }

  private static long verifyAll(StateDatabase database) throws IOException {
    long bytes = 0;
    for (long next = database.verifyNext(); next > 0; next = database.verifyNext()) {
      bytes += next;
    }
    return bytes;
  }

  @Test
  void a_bit_that_flips_where_nobody_reads_is_found_by_the_next_scan() throws IOException {
    writeTable();
    try (StateDatabase database = open()) {
      assertThat(verifyAll(database)).isGreaterThanOrEqualTo(Files.size(liveTable()));

      flipBit(liveTable());

      assertThatExceptionOfType(JournalException.Damaged.class)
          .isThrownBy(() -> verifyAll(database))
          .withMessageContaining(liveTable().getFileName() + " is damaged");
    }
  }

  @Test
  void damage_that_a_compaction_meets_is_not_taken_for_a_failing_disk() throws IOException {
    writeTable();
    flipBit(liveTable());

    try (StateDatabase database = open()) {
      assertThatExceptionOfType(JournalException.Damaged.class)
          .isThrownBy(() -> {
            for (int round = 0; round < 10_000; round++) {
              writeUpTo(database, 1, 1);
              database.compact(APPLIED, key(Long.MAX_VALUE));
              LockSupport.parkNanos(1_000_000);
            }
          })
          .satisfies(damage ->
              assertThat(damage.getMessage().toLowerCase(Locale.ROOT)).contains("checksum"));
    }
  }

  @Test
  void what_is_set_aside_leaves_an_empty_database_and_can_be_put_back() throws IOException {
    Path state = directory.resolve("state");
    writeTable();

    Files.move(state.resolve("db"), state.resolve("old"));
    Files.createFile(state.resolve("new"));
    try (StateDatabase database = open()) {
      assertThat(numbers(database)).isEmpty();
    }

    Directories.deleteAll(state.resolve("db"));
    Files.move(state.resolve("old"), state.resolve("db"));
    try (StateDatabase database = open()) {
      assertThat(numbers(database)).startsWith(1L, 2L);
    }
  }

  @Test
  void a_directory_in_use_is_refused() throws IOException {
    try (StateDatabase database = open()) {
      assertThat(numbers(database)).isEmpty();
      assertThatExceptionOfType(DataDirectoryException.class)
          .isThrownBy(() -> open())
          .withMessageContaining("is in use");
    }
  }

  private long bytesOnDisk() {
    File[] files = Objects.requireNonNull(directory.resolve("state/db").toFile().listFiles());
    return Arrays.stream(files).mapToLong(File::length).sum();
  }

  @Test
  void the_space_of_deleted_entries_comes_back_without_further_writes() throws IOException {
    int entries = 5000;
    int valueBytes = 4000;
    try (StateDatabase database = Steps.open(directory.resolve("state"), 1_000_000)) {
      for (int number = 0; number < entries; number++) {
        database.write(new Changes().put(key(number), new byte[valueBytes]));
      }
      assertThat(bytesOnDisk()).isGreaterThan((long) entries * valueBytes / 2);
      for (int number = 1; number < entries - 1; number++) {
        database.write(new Changes().delete(key(number)));
      }

      database.compact(key(0), key(entries / 2));
      database.compact(key(entries / 2), key(entries));

      long began = System.nanoTime();
      while (bytesOnDisk() > 500_000) {
        assertThat(Duration.ofNanos(System.nanoTime() - began))
            .as("time with %d bytes on disk", bytesOnDisk())
            .isLessThan(Duration.ofMinutes(1));
        LockSupport.parkNanos(10_000_000);
      }
      List<byte[]> left = new ArrayList<>();
      database.scan(new byte[0], (key, value) -> left.add(key));
      assertThat(left).containsExactly(key(0), key(entries - 1));
    }
  }

  /** Returns the oldest table with many keys. */
  private Path liveTable() throws IOException {
    return Steps.tablesIn(directory.resolve("state")).stream()
        .filter(table -> table.toFile().length() > 10_000)
        .findFirst()
        .orElseThrow();
  }

  private SortedEntries everyNth(int step, int end, int fill, LongConsumer before) {
    return consumer -> {
      for (long number = 10; number < end; number += step) {
        before.accept(number);
        byte[] value = new byte[500];
        value[0] = (byte) (number % 4 == 0 ? 0 : fill);
        consumer.accept(key(number), value);
      }
    };
  }

  private Map<Long, Byte> firstBytes(StateDatabase database) {
    Map<Long, Byte> found = new TreeMap<>();
    database.scan(
        key(0),
        (key, value) -> found.put(ByteBuffer.wrap(key, 1, 8).getLong(), value.get()) == null);
    return found;
  }

  @Test
  void a_replaced_range_has_only_the_new_entries_and_its_neighbours_and_frozen_views_stay()
      throws IOException {
    try (StateDatabase database = Steps.open(directory.resolve("state"), 1 << 20)) {
      database.write(new Changes().put(key(9), new byte[1]).put(key(30_000), new byte[1]));
      database.replace(key(10), key(30_000), everyNth(3, 25_000, 1, any -> {}));
      try (Frozen before = database.freeze()) {
        database.replace(key(10), key(30_000), everyNth(2, 12_000, 2, any -> {}));

        List<byte[]> kept = new ArrayList<>();
        before.scan(key(10), (key, value) -> kept.add(key));
        assertThat(kept).hasSize(8_331);
      }

      Map<Long, Byte> expected = new TreeMap<>(Map.of(9L, (byte) 0, 30_000L, (byte) 0));
      everyNth(2, 12_000, 2, any -> {})
          .forEach((key, value) -> expected.put(ByteBuffer.wrap(key, 1, 8).getLong(), value[0]));
      assertThat(firstBytes(database)).isEqualTo(expected);
      database.replace(key(10), key(30_000), SortedEntries.NONE);
      assertThat(numbers(database)).containsExactly(9L, 30_000L);
      while (database.verifyNext() > 0) {}
    }
  }

  @Test
  void a_key_that_is_out_of_order_or_outside_its_range_is_refused() throws IOException {
    try (StateDatabase database = open()) {
      for (long second : List.of(4L, 5L, 9L)) {
        SortedEntries entries =
            consumer -> List.of(5L, second).forEach(it -> consumer.accept(key(it), bytes(it)));
        assertThatThrownBy(() -> database.replace(key(1), key(9), entries))
            .isInstanceOf(IllegalArgumentException.class);
      }
    }
  }

  /** To close it syncs nothing, and an opening looks at the tables only: that is a power loss. */
  @Test
  void i102_a_power_loss_leaves_the_old_range_or_the_new_one_or_no_mark() throws IOException {
    for (long lossAt : List.of(10L, 500L, 2_500L, 4_998L, 5_000L, 6_000L)) {
      Path state = directory.resolve("lost-at-" + lossAt);
      Map<Long, Byte> old;
      try (StateDatabase database = Steps.open(state, 256 << 10)) {
        database.replace(key(10), key(9_000), everyNth(3, 6_000, 1, any -> {}));
        database.write(new Changes().put(APPLIED, bytes(1)));
        database.scrub(List.of()).toCompletableFuture().join();
        old = firstBytes(database);

        database.write(new Changes().delete(APPLIED));
        SortedEntries fresh =
            everyNth(
                2,
                5_000,
                2,
                number -> {
                  if (number == lossAt) {
                    throw new CancellationException();
                  }
                });
        if (catchThrowable(() -> database.replace(key(10), key(9_000), fresh)) == null) {
          database.write(new Changes().put(APPLIED, bytes(2)));
        }
        if (lossAt == 6_000) {
          database.scrub(List.of()).toCompletableFuture().join();
        }
      }

      try (StateDatabase database = Steps.open(state, 256 << 10)) {
        if (applied(database) == 1) {
          assertThat(firstBytes(database)).isEqualTo(old);
        } else if (applied(database) == 2 || lossAt == 6_000) {
          assertThat(applied(database)).isEqualTo(2);
          assertThat(firstBytes(database)).hasSize(2_495).doesNotContainValue((byte) 1);
        }
      }
    }
  }

  @Test
  void a_replacement_makes_no_other_change_count_as_durable_that_is_not() throws IOException {
    boolean[] wasDurable = {false};
    try (StateDatabase database = open()) {
      Frozen frozen = database.freeze(); // with it, each ingested table takes a number
      long[] mark = {0};
      database.replace(
          key(10),
          key(9_000),
          consumer -> {
            database.write(new Changes().put(APPLIED, bytes(7)));
            mark[0] = database.mark();
            consumer.accept(key(10), bytes(10));
          });
      wasDurable[0] = database.isDurable(mark[0]);
      frozen.close();
    }

    try (StateDatabase database = open()) {
      assertThat(!wasDurable[0] || applied(database) == 7).isTrue();
    }
  }
}
