package io.troupe.persistence.database;

import io.troupe.persistence.Directories;
import io.troupe.persistence.DurableFile;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads logs that continue each other, and checks that no batch is missing. If the newest log has
 * an unreadable end with nothing readable behind it, that is an unfinished write; {@link #cutTails}
 * cuts it off.
 */
public final class LogScan {
  private static final Logger LOG = LoggerFactory.getLogger(LogScan.class);

  private record Scanned(Path file, LogFile.Scan scan) {}

  private final List<Scanned> logs;
  private final long lastNumber;

  private LogScan(List<Scanned> logs, long lastNumber) {
    this.logs = logs;
    this.lastNumber = lastNumber;
  }

  /**
   * Reads LevelDB's own logs, and changes nothing.
   *
   * @throws io.troupe.persistence.JournalException.Damaged naming the log that is not whole
   */
  static LogScan ofDatabase(Collection<Path> byAge) throws IOException {
    return of(byAge, log -> LogFile.UNNUMBERED, LogBatches.ANY);
  }

  /**
   * Reads logs whose checksums cover their numbers, and changes nothing.
   *
   * @param before number of the last entry before them
   * @throws io.troupe.persistence.JournalException.Damaged naming the log that is not whole
   */
  public static LogScan ofNumbered(Collection<Path> byAge, long before) throws IOException {
    return of(byAge, Manifest::numberOf, before);
  }

  /** Does the same for logs whose checksums do not cover their numbers. */
  public static LogScan ofUnnumbered(Collection<Path> byAge, long before) throws IOException {
    return of(byAge, log -> LogFile.UNNUMBERED, before);
  }

  private static LogScan of(Collection<Path> byAge, ToLongFunction<Path> number, long before)
      throws IOException {
    List<Scanned> logs = new ArrayList<>();
    List<Path> empty = new ArrayList<>();
    Path previous = Path.of("none");
    long last = before;
    for (Path file : byAge) {
      LogBatches batches = new LogBatches(file, empty.isEmpty() ? last : LogBatches.ANY, previous);
      logs.add(new Scanned(file, LogFile.scan(file, number.applyAsLong(file), batches)));
      if (batches.isEmpty()) {
        empty.add(file);
      } else if (!empty.isEmpty()) {
        throw JournalDamage.of(empty.get(0), "holds no write, though a later log does");
      }
      last = batches.isEmpty() ? last : batches.lastNumber();
      previous = file;
    }
    for (int i = 0; i < logs.size(); i++) {
      LogFile.Scan scan = logs.get(i).scan();
      if (scan.damagedAt() >= 0) {
        throw JournalDamage.of(logs.get(i).file(), "is damaged at byte " + scan.damagedAt());
      }
      if (scan.tornTail() && i < logs.size() - 1) {
        throw JournalDamage.of(logs.get(i).file(), "is damaged at byte " + scan.goodEnd());
      }
    }
    return new LogScan(logs, last);
  }

  /** Returns the number of the last entry, here or before these logs. */
  public long lastNumber() {
    return lastNumber;
  }

  /** Cuts off what follows the last whole batch. This is durable when this returns. */
  public void cutTails(Path cuts) throws IOException {
    for (Scanned log : logs) {
      cutTail(log.file(), log.scan(), cuts);
    }
  }

  /**
   * Cuts off what follows the last whole record of a file, and keeps a copy if it is more than
   * zeros.
   *
   * @param cuts directory for the copy
   */
  static void cutTail(Path file, LogFile.Scan scan, Path cuts) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      long size = channel.size();
      if (size == scan.goodEnd()) {
        return;
      }
      if (scan.tornTail()) {
        Directories.create(cuts);
        Path cut = cuts.resolve(file.getFileName() + "." + scan.goodEnd());
        channel.position(scan.goodEnd());
        DurableFile.write(cut, out -> Channels.newInputStream(channel).transferTo(out));
        LOG.warn(
            "Cut {} bytes after byte {} of {}: an unfinished write that was never acknowledged."
                + " They are kept in {}",
            size - scan.goodEnd(),
            scan.goodEnd(),
            file,
            cut);
      }
      channel.truncate(scan.goodEnd());
      channel.force(true);
    }
  }
}
