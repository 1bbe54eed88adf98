package io.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.troupe.persistence.DataDirectoryException;
import io.troupe.persistence.Directories;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.StateDatabase.Changes;
import io.troupe.persistence.database.StateDatabase.Frozen;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StateDatabaseTest {
  private static final int WRITE_BUFFER_BYTES = 64 << 10;
  private static final byte[] APPLIED = {'a'};

  @TempDir Path directory;

  private StateDatabase open(boolean useNative) throws IOException {
    return StateDatabase.open(directory.resolve("state"), useNative, WRITE_BUFFER_BYTES);
  }

  private static byte[] key(long number) {
    return ByteBuffer.allocate(1 + Long.BYTES).put((byte) 'k').putLong(number).array();
  }

  private static byte[] bytes(long number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }

  private static void writeUpTo(StateDatabase database, long from, long to) {
    for (long number = from; number <= to; number++) {
      database.write(new Changes().put(key(number), new byte[500]).put(APPLIED, bytes(number)));
    }
  }

  private static long applied(StateDatabase database) {
    return database.get(APPLIED).map(ByteBuffer::getLong).orElse(0L);
  }

  private static List<Long> numbers(StateDatabase database) {
    List<Long> found = new ArrayList<>();
    database.scan(key(0), (key, value) -> found.add(ByteBuffer.wrap(key, 1, 8).getLong()));
    return found;
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void what_was_written_can_be_read_at_once_in_order(boolean useNative) throws IOException {
    try (StateDatabase database = open(useNative)) {
      database.write(new Changes().put(key(2), bytes(20)).put(key(1), bytes(10)));
      database.write(new Changes().put(key(3), bytes(30)).delete(key(2)));

      assertThat(numbers(database)).containsExactly(1L, 3L);
      assertThat(database.get(key(3)).map(ByteBuffer::getLong)).contains(30L);
      assertThat(database.get(key(2))).isEqualTo(Optional.empty());
    }
  }

  /** Who waits for it may refuse all changes until then. */
  @Test
  void a_small_change_becomes_durable_without_another() throws IOException {
    awaitSmallChange(true);
  }

  @Test
  @Tag("soak")
  void a_small_change_becomes_durable_with_the_java_engine_too() throws IOException {
    awaitSmallChange(false);
  }

  private void awaitSmallChange(boolean useNative) throws IOException {
    try (StateDatabase database = open(useNative)) {
      writeUpTo(database, 1, 1);
      long mark = database.mark();

      long began = System.nanoTime();
      while (!database.isDurable(mark)) {
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofMinutes(1));
        LockSupport.parkNanos(1_000_000);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void after_a_crash_there_are_all_changes_up_to_some_moment_and_what_was_durable_is_among_them(
      boolean useNative) throws IOException {
    long durable = 0;
    long written = 0;
    try (StateDatabase database = open(useNative)) {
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
    try (StateDatabase database = open(useNative)) {
      long applied = applied(database);
      assertThat(applied).isBetween(durable, written);
      assertThat(numbers(database)).hasSize((int) applied).endsWith(applied);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void what_is_frozen_does_not_change(boolean useNative) throws IOException {
    try (StateDatabase database = open(useNative)) {
      writeUpTo(database, 1, 10);
      try (Frozen frozen = database.freeze()) {
        writeUpTo(database, 11, 500);
        for (long number = 1; number <= 10; number++) {
          database.write(new Changes().delete(key(number)));
        }

        List<Long> found = new ArrayList<>();
        frozen.scan(key(0), (key, value) -> found.add(ByteBuffer.wrap(key, 1, 8).getLong()));

        assertThat(found).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L);
      }
      assertThat(numbers(database)).startsWith(11L);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_frozen_scan_begins_at_its_key_wherever_the_last_one_has_ended(boolean useNative)
      throws IOException {
    try (StateDatabase database = open(useNative)) {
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

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void what_is_still_frozen_does_not_keep_the_database_open(boolean useNative) throws IOException {
    StateDatabase database = open(useNative);
    Frozen frozen = database.freeze();

    database.close();
    frozen.close();

    assertThatExceptionOfType(JournalException.Unavailable.class)
        .isThrownBy(() -> frozen.scan(key(0), (key, value) -> true));
    open(useNative).close();
  }

  private Path liveTable() throws IOException {
    Path database = directory.resolve("state/db");
    Map<Long, Path> tables = Manifest.tablesIn(database);
    tables.keySet().retainAll(Manifest.read(Manifest.fileOf(database)).tables().keySet());
    return tables.values().iterator().next();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_missing_table_takes_everything_back_to_an_earlier_moment(boolean useNative)
      throws IOException {
    try (StateDatabase database = open(useNative)) {
      writeUpTo(database, 1, 1000);
    }
    Files.delete(liveTable());

    try (StateDatabase database = open(useNative)) {
      assertThat(applied(database)).isLessThan(1000);
      assertThat(numbers(database)).hasSize((int) applied(database));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void an_altered_value_is_reported(boolean useNative) throws IOException {
    try (StateDatabase database = open(useNative)) {
      writeUpTo(database, 1, 1000);
    }
    flipBit(liveTable());

    assertThatExceptionOfType(JournalException.Damaged.class)
        .isThrownBy(
            () -> {
              try (StateDatabase database = open(useNative)) {
                numbers(database);
              }
            });
  }

  @Test
  void an_unknown_engine_in_the_environment_is_refused() {
    assertThat(Engine.isJavaDemanded("java")).isTrue();
    assertThat(Engine.isJavaDemanded("native")).isFalse();
    assertThatExceptionOfType(IllegalArgumentException.class)
        .isThrownBy(() -> Engine.isJavaDemanded("jaba"))
        .withMessageContaining("TROUPE_LEVELDB is \"jaba\": set it to java or native");
  }

  /** Leaves a closed database whose first entries are in a table. Too few for a compaction. */
  private void writeTable(boolean useNative) throws IOException {
    try (StateDatabase database = open(useNative)) {
      writeUpTo(database, 1, 2);
      long mark = database.mark();
      writeUpTo(database, 3, 150);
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

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_bit_that_flips_where_nobody_reads_is_found_by_the_next_scan(boolean useNative)
      throws IOException {
    writeTable(useNative);
    try (StateDatabase database = open(useNative)) {
      assertThat(verifyAll(database)).isGreaterThanOrEqualTo(Files.size(liveTable()));

      flipBit(liveTable());

      assertThatExceptionOfType(JournalException.Damaged.class)
          .isThrownBy(() -> verifyAll(database))
          .withMessageContaining(liveTable().getFileName() + " is damaged");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void damage_that_a_compaction_meets_is_not_taken_for_a_failing_disk(boolean useNative)
      throws IOException {
    writeTable(useNative);
    flipBit(liveTable());

    try (StateDatabase database = open(useNative)) {
      assertThatExceptionOfType(JournalException.Damaged.class)
          .isThrownBy(
              () -> {
                for (int round = 0; round < 10_000; round++) {
                  writeUpTo(database, 1, 1);
                  database.compact(APPLIED, key(Long.MAX_VALUE));
                  LockSupport.parkNanos(1_000_000);
                }
              })
          .satisfies(
              damage ->
                  assertThat(damage.getMessage().toLowerCase(Locale.ROOT)).contains("checksum"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void what_is_set_aside_leaves_an_empty_database_and_can_be_put_back(boolean useNative)
      throws IOException {
    Path state = directory.resolve("state");
    writeTable(useNative);

    StateDatabase.setAside(state, "old");
    try (StateDatabase database = open(useNative)) {
      assertThat(numbers(database)).isEmpty();
    }

    Directories.deleteAll(state.resolve("db"));
    Files.move(state.resolve("old"), state.resolve("db"));
    try (StateDatabase database = open(useNative)) {
      assertThat(numbers(database)).startsWith(1L, 2L);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_directory_in_use_is_refused(boolean useNative) throws IOException {
    try (StateDatabase database = open(useNative)) {
      assertThat(numbers(database)).isEmpty();
      assertThatExceptionOfType(DataDirectoryException.class)
          .isThrownBy(() -> open(useNative))
          .withMessageContaining("is in use");
    }
  }
}
