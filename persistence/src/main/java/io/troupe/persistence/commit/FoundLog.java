package io.troupe.persistence.commit;

import io.troupe.persistence.Directories;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.CheckedValue;
import io.troupe.persistence.database.JournalDamage;
import io.troupe.persistence.database.LogFile;
import io.troupe.persistence.database.LogScan;
import io.troupe.persistence.database.Manifest;
import io.troupe.persistence.database.RecentEntries;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The {@link CommitLog} as a start finds it. Every entry that it must hold is there.
 *
 * @param mark what was known to be durable
 * @param files by the numbers of their first entries
 */
record FoundLog(Path directory, HighWater.Mark mark, SortedMap<Long, Path> files, LogScan scan) {
  /**
   * The entries of two journals are further apart than this, since each begins at a random number.
   * No journal gets so many.
   */
  static final long MAX_ENTRIES = 1L << 40;

  private static final int PIECE_BYTES = 1 << 20;

  private static final int NEWEST_ENTRY_BYTES =
      CheckedValue.ofNumbers(CommitLog.NEWEST_ENTRY, 0).length;

  /**
   * Reads and checks the log, and changes nothing.
   *
   * @throws io.troupe.persistence.JournalException.Damaged if it does not hold all that it must
   */
  static FoundLog check(Path directory, HighWater.Mark mark) throws IOException {
    SortedMap<Long, Path> all = CommitLog.filesIn(directory);
    SortedMap<Long, Path> before = all.headMap(mark.first() + 1);
    if (before.isEmpty()) {
      throw JournalDamage.of(CommitLog.fileOf(directory, mark.first()), "is missing");
    }
    SortedMap<Long, Path> files = all.tailMap(before.lastKey());
    LogScan scan = LogScan.ofNumbered(files.values(), files.firstKey() - 1);
    if (scan.lastNumber() < mark.last()) {
      throw JournalDamage.of(
          CommitLog.fileOf(directory, files.lastKey()),
          "ends at entry "
              + scan.lastNumber()
              + ", or a later file is missing: the last acknowledged entry was "
              + mark.last());
    }
    // Without fsync, a power loss may leave empty files behind one that is cut.
    return new FoundLog(directory, mark, files.headMap(scan.lastNumber() + 2), scan);
  }

  /**
   * Compares the log with the newest entry that LevelDB's own logs know of, if any can be read.
   * That shows that the log is an older one also where the tables are no newer than it.
   *
   * @throws io.troupe.persistence.JournalException.Damaged if LevelDB knows of what this log lacks
   */
  void requireFits(Path database) throws IOException {
    for (Path log : new TreeMap<>(Manifest.logsIn(database)).descendingMap().values()) {
      byte[][] newest = {{}};
      LogFile.scan(log, LogFile.UNNUMBERED, (record, begin, end) -> newest[0] = record);
      OptionalLong entry = newestEntry(newest[0]);
      if (entry.isPresent()) {
        requireFits(entry.getAsLong());
        return;
      }
    }
  }

  /** Returns the newest entry at the time of a batch of LevelDB, which ends with it. */
  private static OptionalLong newestEntry(byte[] batch) {
    int at = Math.max(0, batch.length - NEWEST_ENTRY_BYTES);
    byte[] value = Arrays.copyOfRange(batch, at, batch.length);
    try {
      return OptionalLong.of(CheckedValue.number(CommitLog.NEWEST_ENTRY, value, 0));
    } catch (JournalException.Damaged e) {
      return OptionalLong.empty();
    }
  }

  /**
   * Compares the log with an entry that LevelDB has got, or knows of.
   *
   * @throws io.troupe.persistence.JournalException.Damaged if the log is older, or that of another
   *     journal
   */
  void requireFits(long entry) {
    long behind = entry - lastNumber();
    if (Math.abs(behind) > MAX_ENTRIES || (behind > 0 && mark.isSynced())) {
      throw JournalDamage.of(
          directory,
          String.format(
              "ends at entry %d, but LevelDB knows of entry %d: one of the two is stale, or"
                  + " belongs to another journal",
              lastNumber(), entry));
    }
  }

  /** Returns the number of the entry before the first one here. */
  long before() {
    return files.firstKey() - 1;
  }

  /** Returns whether all entries are here that there ever were. */
  boolean isComplete() {
    return mark.databaseLog() == 0;
  }

  /**
   * Removes what a crash has left: unfinished writes, of which it keeps a copy, and files that were
   * to be deleted. The rest is durable when this returns.
   */
  void tidy(Path cuts) throws IOException {
    scan.cutTails(cuts);
    for (Map.Entry<Long, Path> file : CommitLog.filesIn(directory).entrySet()) {
      if (!files.containsKey(file.getKey())) {
        Files.deleteIfExists(file.getValue());
      } else if (file.getKey().equals(files.lastKey())) {
        writeAgain(file.getValue());
      } else {
        CommitLog.sync(file.getValue());
      }
    }
    Directories.sync(directory); // the newest file may have got its name just before the crash
  }

  /**
   * Writes a file once more, because an earlier sync of it may have failed. The operating system
   * may have kept those writes in its memory and taken them for synced. They could be read now, but
   * would be missing after a power loss.
   */
  private static void writeAgain(Path file) throws IOException {
    ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      for (long at = 0; channel.read(piece.clear(), at) > 0; ) {
        piece.flip();
        while (piece.hasRemaining()) {
          at += channel.write(piece, at);
        }
      }
      channel.force(true);
    }
  }

  /** Returns the number of the last entry. */
  long lastNumber() {
    return scan.lastNumber();
  }

  /**
   * Adds the entries of a file behind a number to those that are read from the log.
   *
   * @throws io.troupe.persistence.JournalException.Damaged if the file has changed meanwhile
   */
  void read(Path file, long after, RecentEntries recent) throws IOException {
    LogFile.Scan again =
        CommitLog.scan(
            file,
            (record, begin, end) -> {
              ByteBuffer batch = ByteBuffer.wrap(record).order(ByteOrder.LITTLE_ENDIAN);
              long first = batch.getLong();
              int entries = batch.getInt();
              if (first > after) {
                recent.add(begin, first, List.of(CommitLog.read(file, batch, entries)));
              }
            });
    if (again.goodEnd() < Files.size(file)) {
      throw JournalDamage.of(file, "cannot be read a second time");
    }
  }
}
