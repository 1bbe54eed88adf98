package io.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.iq80.leveldb.CompressionType;
import org.iq80.leveldb.DBIterator;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.impl.DbImpl;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Releases up to 58752d80 have org.iq80.leveldb 0.12 as their Java engine. */
class EarlierEngineTest {
  private static final int KEYS = 300;
  private static final int ROUNDS = 8;

  @TempDir Path directory;

  @BeforeAll
  static void useFilesAsThoseReleasesDo() {
    System.setProperty("leveldb.mmap", "false");
  }

  private Path files() {
    return directory.resolve("db");
  }

  private DbImpl openEarlier() throws IOException {
    return new DbImpl(new Options().compressionType(CompressionType.NONE), files().toFile());
  }

  private Database open(boolean useNative) throws IOException {
    return FoundDatabase.check(files(), 0)
        .open(directory.resolve("cut"), DatabaseOptions.of(useNative, 64 << 10));
  }

  private static byte[] bytes(int number) {
    return ByteBuffer.allocate(100).putInt(number).array();
  }

  private static List<Integer> valuesOf(int round) {
    return IntStream.range(0, KEYS).mapToObj(key -> round * KEYS + key).toList();
  }

  private static List<Integer> values(Database database) {
    List<Integer> values = new ArrayList<>();
    database.scan(bytes(0), (key, value) -> values.add(ByteBuffer.wrap(value).getInt()));
    return values;
  }

  private boolean hasTableOfWrongSize() throws IOException {
    Map<Long, Path> tables = Manifest.tablesIn(files());
    return Manifest.read(Manifest.fileOf(files())).tables().entrySet().stream()
        .filter(table -> tables.containsKey(table.getKey()))
        .anyMatch(table -> tables.get(table.getKey()).toFile().length() < table.getValue().bytes());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void what_it_has_compacted_opens_and_is_mended_by_the_next_compaction(boolean useNative)
      throws IOException {
    try (DbImpl earlier = openEarlier()) {
      for (int round = 1; round <= ROUNDS; round++) {
        for (int key = 0; key < KEYS; key++) {
          earlier.put(bytes(key), bytes(round * KEYS + key));
        }
        earlier.flushMemTable();
      }
      long began = System.nanoTime();
      while (!hasTableOfWrongSize()) {
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofMinutes(1));
        LockSupport.parkNanos(1_000_000);
      }
    }

    try (Database database = open(useNative)) {
      assertThat(values(database)).isEqualTo(valuesOf(ROUNDS));
      database.compact(bytes(0), bytes(KEYS));
    }

    assertThat(hasTableOfWrongSize()).isFalse();
    try (Database database = open(useNative)) {
      assertThat(values(database)).isEqualTo(valuesOf(ROUNDS));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void it_reads_what_is_written_and_compacted_now(boolean useNative) throws IOException {
    try (Database database =
        FoundDatabase.create(files(), DatabaseOptions.of(useNative, 64 << 10))) {
      for (int round = 1; round <= ROUNDS; round++) {
        Puts puts = new Puts();
        for (int key = 0; key < KEYS; key++) {
          puts.put(bytes(key), bytes(round * KEYS + key));
        }
        // A write during a compaction has this deletion.
        database.write(List.of(puts.delete(new byte[0])));
        if (round % 3 == 0) {
          database.compact(bytes(0), bytes(KEYS));
        }
      }
      database.makeTable();
    }

    List<Integer> values = new ArrayList<>();
    try (DbImpl earlier = openEarlier();
        DBIterator entries = earlier.iterator()) {
      entries.seek(bytes(0));
      entries.forEachRemaining(entry -> values.add(ByteBuffer.wrap(entry.getValue()).getInt()));
    }
    assertThat(values).isEqualTo(valuesOf(ROUNDS));
  }
}
