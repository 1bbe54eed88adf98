package io.troupe.persistence.upgrade;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.ProgressListener;
import io.troupe.persistence.Varints;
import io.troupe.persistence.database.CheckedValue;
import io.troupe.persistence.database.Database;
import io.troupe.persistence.database.DatabaseOptions;
import io.troupe.persistence.database.FoundDatabase;
import io.troupe.persistence.database.JournalDamage;
import io.troupe.persistence.database.LogFile;
import io.troupe.persistence.database.LogScan;
import io.troupe.persistence.database.Manifest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads a journal of format 3, and gives its entries today's values. It makes the checks for damage
 * that release 468f6c9 made, and verifies every value. That release can still open the journal
 * afterwards.
 *
 * <p>Format 3 has today's keys. The checksums of its log do not cover the file's number. A slot of
 * its high-water has three numbers and their CRC-32C. Counters and names have no head, but end with
 * the CRC-32C of key and content.
 */
final class Format3Reader {
  /** The files and directories that hold the entries. */
  static final List<String> PARTS = List.of("db", "log", "high-water");

  private static final byte[] LAST_ENTRY = {1, 'e'};
  private static final byte EVENT = 3;
  private static final byte STATE = 8;
  private static final int SLOT_BYTES = 512;
  private static final int MARK_BYTES = 3 * Long.BYTES;
  private static final int WRITE_BUFFER_BYTES = 4 << 20;

  /** Takes the changes of a journal in order. */
  interface Changes {
    /** Sets the value of a key, or deletes the key if the value is null. */
    void accept(byte[] key, byte @Nullable [] value);
  }

  private record Mark(long last, long first, long databaseLog) {}

  private final Path journal;
  private final Changes changes;
  private final ProgressListener progress;
  private long doneBytes;
  private long totalBytes;

  Format3Reader(Path journal, Changes changes, ProgressListener progress) {
    this.journal = journal;
    this.changes = changes;
    this.progress = progress;
  }

  /**
   * Passes on what LevelDB holds, and then what only the log holds.
   *
   * @throws JournalException.Damaged if something is missing or altered
   */
  void read(boolean useNative) throws IOException {
    Mark mark = mark();
    Path tables = journal.resolve("db");
    FoundDatabase found = FoundDatabase.check(tables, mark.databaseLog());
    SortedMap<Long, Path> logs = checkedLogs(mark);
    for (Path file : logs.values()) {
      totalBytes += Files.size(file);
    }
    for (Path file : Manifest.tablesIn(tables).values()) {
      totalBytes += Files.size(file);
    }
    DatabaseOptions options = DatabaseOptions.of(useNative, WRITE_BUFFER_BYTES);
    long inTables;
    try (Database database = found.open(journal.resolve("cut"), options)) {
      byte[] last = database.get(LAST_ENTRY);
      inTables = last == null ? 0 : ByteBuffer.wrap(content(LAST_ENTRY, last)).getLong();
      if (inTables < logs.firstKey() - 1) {
        throw JournalDamage.of(
            logFile(inTables + 1),
            "is missing, and LevelDB has only the entries up to " + inTables);
      }
      database.scan(
          new byte[] {0},
          (key, value) -> {
            pass(key, value);
            return true;
          });
    }
    for (Path file : logs.values()) {
      LogFile.scan(file, LogFile.UNNUMBERED, (batch, begin, end) -> passBatch(batch, inTables));
    }
  }

  private Mark mark() throws IOException {
    Path file = journal.resolve("high-water");
    byte[] bytes = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
    List<Mark> marks = new ArrayList<>();
    for (int at = 0; at + MARK_BYTES + Integer.BYTES <= bytes.length; at += SLOT_BYTES) {
      ByteBuffer slot = ByteBuffer.wrap(bytes).position(at);
      Mark mark = new Mark(slot.getLong(), slot.getLong(), slot.getLong());
      if (slot.getInt() == crc(Arrays.copyOfRange(bytes, at, at + MARK_BYTES))) {
        marks.add(mark);
      }
    }
    return marks.stream()
        .max(Comparator.comparingLong(Mark::last).thenComparingLong(Mark::first))
        .orElseThrow(() ->
            JournalDamage.of(
                file, "is missing or damaged, so it is unknown which writes were acknowledged"));
  }

  /** Returns the files of the log by their first entries, if they hold all that they must. */
  private SortedMap<Long, Path> checkedLogs(Mark mark) throws IOException {
    Path directory = journal.resolve("log");
    SortedMap<Long, Path> all =
        Files.isDirectory(directory) ? Manifest.logsIn(directory) : new TreeMap<>();
    SortedMap<Long, Path> before = all.headMap(mark.first() + 1);
    if (before.isEmpty()) {
      throw JournalDamage.of(logFile(mark.first()), "is missing");
    }
    SortedMap<Long, Path> files = all.tailMap(before.lastKey());
    long last = LogScan.ofUnnumbered(files.values(), files.firstKey() - 1).lastNumber();
    if (last < mark.last()) {
      throw JournalDamage.of(
          logFile(files.lastKey()),
          "ends at entry "
              + last
              + ", or a later file is missing: the last acknowledged entry was "
              + mark.last());
    }
    return files;
  }

  private Path logFile(long firstEntry) {
    return journal.resolve("log").resolve(String.format(Locale.ROOT, "%019d.log", firstEntry));
  }

  private void passBatch(byte[] record, long after) {
    ByteBuffer batch = ByteBuffer.wrap(record).order(ByteOrder.LITTLE_ENDIAN);
    if (batch.getLong() > after) {
      for (int left = batch.getInt(); left > 0; left--) {
        boolean deletes = batch.get() == 0;
        byte[] key = Varints.getSized(batch);
        pass(key, deletes ? null : Varints.getSized(batch));
      }
    }
  }

  private void pass(byte[] key, byte @Nullable [] value) {
    if (!Arrays.equals(key, LAST_ENTRY)) {
      changes.accept(key, value == null ? null : converted(key, value));
    }
    doneBytes += key.length + (value == null ? 0 : value.length);
    progress.at(doneBytes, totalBytes);
  }

  private byte[] converted(byte[] key, byte[] value) {
    if (key[0] != EVENT && key[0] != STATE) {
      return CheckedValue.seal(key, CheckedValue.head(0, 0), content(key, value));
    }
    try {
      CheckedValue.open(key, value);
      return value;
    } catch (JournalException.Damaged e) {
      throw altered(key);
    }
  }

  /** Returns the content of a counter or a name, after verifying it. */
  private byte[] content(byte[] key, byte[] value) {
    int length = value.length - Integer.BYTES;
    byte[] content = Arrays.copyOf(value, Math.max(0, length));
    if (length < 0 || ByteBuffer.wrap(value).getInt(length) != crc(key, content)) {
      throw altered(key);
    }
    return content;
  }

  private JournalException.Damaged altered(byte[] key) {
    return JournalDamage.in(journal, "has an altered entry " + HexFormat.of().formatHex(key));
  }

  private static int crc(byte[]... parts) {
    CRC32C crc = new CRC32C();
    for (byte[] part : parts) {
      crc.update(part);
    }
    return (int) crc.getValue();
  }
}
