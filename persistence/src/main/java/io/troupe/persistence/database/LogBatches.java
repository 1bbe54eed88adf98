package io.troupe.persistence.database;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;

/**
 * Follows the numbers of the batches in one log, LevelDB's or our own. A batch starts with the
 * number of its first entry (8) and its count of entries (4), little-endian. Each batch must
 * continue the one before it, also from one log to the next.
 */
final class LogBatches implements LogFile.Records {
  /** Stands for an unknown last number: the first batch may have any. */
  static final long ANY = -1;

  private final Path log;
  private final Path previous;
  private long lastNumber;
  private boolean empty = true;

  /** Expects the first batch to continue the last number of the log before. */
  LogBatches(Path log, long before, Path previous) {
    this.log = log;
    this.previous = previous;
    this.lastNumber = before;
  }

  @Override
  public void accept(byte[] record, long begin, long end) {
    if (record.length < LogFile.BATCH_HEADER_BYTES) {
      throw JournalDamage.of(log, "has a record of only " + record.length + " bytes");
    }
    ByteBuffer header = ByteBuffer.wrap(record).order(ByteOrder.LITTLE_ENDIAN);
    long first = header.getLong();
    if (lastNumber != ANY && first != lastNumber + 1) {
      throw JournalDamage.of(
          log,
          String.format(
              "lacks writes, or the previous file %s does: write %s is followed by write %s",
              previous.getFileName(), lastNumber, first));
    }
    lastNumber = first + header.getInt() - 1;
    empty = false;
  }

  /** Returns whether this log has no batch. */
  boolean isEmpty() {
    return empty;
  }

  /**
   * Returns the number of the last entry, here or in a log before; {@link #ANY} if there was none.
   */
  long lastNumber() {
    return lastNumber;
  }
}
