package io.troupe.compatibility.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.compatibility.data.Scenario.Engine;
import io.troupe.persistence.DurableFile;
import io.troupe.persistence.commit.JournalSettings;
import io.troupe.persistence.commit.StoreDirectory;
import io.troupe.persistence.database.LogFile;
import io.troupe.persistence.database.LogWriter;
import io.troupe.persistence.database.Manifest;
import io.troupe.persistence.tools.JournalFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the bytes that are written today with those that the latest release wrote, so that a
 * node can be rolled back. If one of these fails, the format needs a new number, a migration, and a
 * compatibility level from which on it is written.
 */
class WrittenBytesTest {
  private static final byte DELETED = 4;
  private static final byte PURGED = 5;

  @TempDir static Path released;
  @TempDir static Path today;

  @BeforeAll
  static void store_the_same_as_the_release() throws IOException {
    Release.LATEST.unpack(Scenario.JOURNAL, Engine.JAVA, released);
    Systems.stop(JournalAlone.write(today, Engine.JAVA));
  }

  @Test
  void identities_and_the_marker_of_the_journal() throws IOException {
    assertThat(today.resolve("journal/store"))
        .hasSameBinaryContentAs(released.resolve("journal/store"));
    for (String file : List.of("journal/identity", "snapshots/identity")) {
      assertThat(withoutId(today.resolve(file))).isEqualTo(withoutId(released.resolve(file)));
    }
  }

  private static String withoutId(Path identity) throws IOException {
    return new String(DurableFile.readAll(identity), UTF_8).replaceAll("id=[-0-9a-f]{36}", "id=");
  }

  @Test
  void the_high_water_has_three_numbers_a_flag_and_their_checksum() throws IOException {
    for (Path directory : List.of(released, today)) {
      byte[] bytes = Files.readAllBytes(directory.resolve("journal/high-water"));
      CRC32C crc = new CRC32C();
      crc.update(bytes, 512, 25);
      ByteBuffer slot = ByteBuffer.wrap(bytes).position(512);

      assertThat(bytes).hasSize(512 + 29);
      assertThat(slot.getLong()).as("the last entry").isGreaterThan(slot.getLong());
      assertThat(slot.getInt(512 + 25)).isEqualTo((int) crc.getValue());
    }
  }

  @Test
  void the_commit_log(@TempDir Path scratch) throws IOException {
    Release.LATEST.unpack(Scenario.JOURNAL, Engine.JAVA, scratch);
    int records = 0;
    for (Map.Entry<Long, Path> log : Manifest.logsIn(scratch.resolve("journal/log")).entrySet()) {
      List<byte[]> batches = new ArrayList<>();
      long end =
          LogFile.scan(log.getValue(), log.getKey(), (batch, from, to) -> batches.add(batch))
              .goodEnd();
      Path again = scratch.resolve(log.getKey() + ".again");
      try (LogWriter writer =
          new LogWriter(FileChannel.open(again, CREATE_NEW, WRITE), log.getKey(), 0)) {
        for (byte[] batch : batches) {
          writer.begin(batch.length);
          writer.write(batch);
          writer.end();
          records++;
        }
      }

      assertThat(Arrays.copyOf(Files.readAllBytes(again), (int) end))
          .isEqualTo(Arrays.copyOf(Files.readAllBytes(log.getValue()), (int) end));
    }
    assertThat(records).isPositive();
  }

  /** An import writes every key and value anew, with the times that they had. */
  @Test
  void the_keys_and_values_of_the_journal(@TempDir Path scratch) throws IOException {
    JournalFiles.importFrom(
        new ByteArrayInputStream(Encodings.export(scratch)),
        scratch.resolve("again"),
        (a, b) -> {});

    assertThat(entries(scratch.resolve("journal")))
        .containsAllEntriesOf(entries(scratch.resolve("again")));
  }

  /** Leaves out the counters of the log and of deletions, which an import sets anew. */
  private static Map<String, ByteBuffer> entries(Path journal) throws IOException {
    Map<String, ByteBuffer> entries = new TreeMap<>();
    try (StoreDirectory store = StoreDirectory.open(JournalSettings.of(journal))) {
      store
          .database()
          .scan(
              new byte[] {0},
              (key, value) -> {
                if (!StoreDirectory.isOwnKey(key) && key[0] != DELETED && key[0] != PURGED) {
                  entries.put(HexFormat.of().formatHex(key), ByteBuffer.wrap(value));
                }
                return true;
              });
    }
    assertThat(entries).hasSizeGreaterThan(200);
    return entries;
  }

  @Test
  void the_files_of_the_snapshot_store() throws IOException {
    assertThat(newestSnapshot(today)).isEqualTo(newestSnapshot(released));
  }

  /** Returns the content of a notebook's newest snapshot, with zeros for its timestamp. */
  private static byte[] newestSnapshot(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve("snapshots/id-Notebook%7ca"))) {
      byte[] content = DurableFile.readAll(files.max(Comparator.naturalOrder()).orElseThrow());
      int timestampAt = Integer.BYTES + Short.BYTES + "Notebook|a".length() + Long.BYTES;
      return ByteBuffer.wrap(content).putLong(timestampAt, 0).array();
    }
  }

  /** Further lines are allowed: a release ignores a field that it does not know. */
  @Test
  void the_export_the_key_value_store_and_the_ring(@TempDir Path scratch) throws IOException {
    assertThat(Encodings.lines(scratch))
        .containsAll(Files.readAllLines(Release.LATEST.encodings()));
  }
}
