package io.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.troupe.persistence.engine.Leveldb;
import io.troupe.testing.LeveldbJni;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class LogFileTest {
  private static final int BLOCK_BYTES = 32 << 10;

  @TempDir Path directory;

  private static long write(Path file, long number, long at, byte[]... records) throws IOException {
    long end = at;
    try (LogWriter writer =
        new LogWriter(FileChannel.open(file, StandardOpenOption.WRITE), number, at)) {
      for (byte[] record : records) {
        writer.begin(record.length);
        writer.write(record);
        end = writer.end();
      }
    }
    return end;
  }

  @Test
  void what_is_written_is_read_back_wherever_a_block_ends() throws Exception {
    byte[] second = {3, 77, 1, 2, 3, 4, 5, 6};
    byte[] third = new byte[11 * BLOCK_BYTES];
    new Random(1).nextBytes(third);
    for (int left = 0; left < 30; left++) {
      Path file = Files.createFile(directory.resolve("log-" + left));
      byte[] first = new byte[BLOCK_BYTES - 7 - left];

      long end = write(file, 9, 0, first, second);
      end = write(file, 9, end, third); // by another writer, as after a restart

      List<byte[]> read = new ArrayList<>();
      LogFile.Scan scan = LogFile.scan(file, 9, (record, begin, last) -> read.add(record));
      assertThat(read).as("%d bytes left", left).containsExactly(first, second, third);
      assertThat(scan).isEqualTo(new LogFile.Scan(end, false, -1));
    }
  }

  /** LevelDB appends to its manifest while that is read. */
  @Test
  void a_file_that_grows_during_a_scan_loses_no_record_and_is_not_damaged() throws Exception {
    byte[] first = {1};
    byte[] third = {3};
    for (int beyondBlock = -6; beyondBlock < 8; beyondBlock++) {
      Path file = Files.createFile(directory.resolve("log" + beyondBlock));
      long firstEnd = write(file, 9, 0, first);
      Files.write(file, Arrays.copyOf(Files.readAllBytes(file), (int) firstEnd)); // no zeros follow
      byte[] second = new byte[BLOCK_BYTES - (int) firstEnd - 7 + beyondBlock];
      List<Integer> lengths = new ArrayList<>();
      LogFile.Records reader =
          (record, begin, end) -> {
            lengths.add(record.length);
            if (end == firstEnd) {
              assertThatCode(() -> write(file, 9, end, second, third)).doesNotThrowAnyException();
            }
          };

      LogFile.Scan scan = LogFile.scan(file, 9, reader);
      LogFile.scan(file, 9, scan.goodEnd(), reader);

      assertThat(lengths).containsExactly(first.length, second.length, third.length);
      assertThat(scan.damagedAt()).isNegative();
    }
  }

  /** The old fragments stand where the new ones could continue, and their checksums are right. */
  @Test
  void what_an_earlier_log_has_left_in_a_file_is_not_read() throws Exception {
    byte[] old = new byte[3 * BLOCK_BYTES];
    byte[] unfinished = new byte[2 * BLOCK_BYTES];
    Path file = Files.createFile(directory.resolve("log"));
    write(file, 8, 0, old, old, old);
    byte[] before = Files.readAllBytes(file);
    for (int left = 0; left < 30; left++) {
      Files.write(file, before);
      byte[] first = new byte[BLOCK_BYTES - 7 - left];
      long end = write(file, 9, 0, first);

      assertThat(LogFile.scan(file, 9, (record, begin, last) -> {}))
          .as("%d bytes left", left)
          .isEqualTo(new LogFile.Scan(end, false, -1));

      write(file, 9, end, unfinished);
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
        channel.write(ByteBuffer.wrap(before, 2 * BLOCK_BYTES, BLOCK_BYTES * 2), 2 * BLOCK_BYTES);
      }
      assertThat(LogFile.scan(file, 9, (record, begin, last) -> {}))
          .as("%d bytes left", left)
          .isEqualTo(new LogFile.Scan(end, true, -1));
    }
  }

  /** So what we know of the format is what LevelDB knows. */
  @ParameterizedTest
  @EnumSource
  void leveldb_reads_a_log_that_was_written_here(Engine engine) throws Exception {
    assumeTrue(engine == Engine.JAVA || LeveldbJni.loads());
    DatabaseOptions options = DatabaseOptions.of(engine == Engine.NATIVE, 64 << 10);
    engine.open(directory, options).close();
    Path log = Manifest.logsIn(directory).values().iterator().next();
    Files.write(log, new byte[0]);
    Random random = new Random(2);
    List<byte[]> values = new ArrayList<>();
    try (LogWriter writer =
        new LogWriter(FileChannel.open(log, StandardOpenOption.WRITE), LogFile.UNNUMBERED, 0)) {
      for (int i = 0; i < 100; i++) {
        byte[] value = new byte[random.nextInt(5_000)];
        random.nextBytes(value);
        values.add(value);
        Puts puts = new Puts().put(new byte[] {1, (byte) i}, value).delete(new byte[] {2});
        writer.begin(LogFile.BATCH_HEADER_BYTES + puts.logBytes());
        writer.write(LogFile.batchHeader(1 + 2L * i, 2));
        puts.writeTo(writer);
        writer.end();
      }
    }

    try (Leveldb db = engine.open(directory, options)) {
      for (int i = 0; i < 100; i++) {
        assertThat(db.get(new byte[] {1, (byte) i})).isEqualTo(values.get(i));
      }
    }
  }
}
