package io.troupe.persistence.database;

import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Tells writers how long to pause, so that LevelDB never has to stop them.
 *
 * <p>LevelDB takes writes at full speed until level 0 has twelve tables, and then takes none until
 * it has merged them. In a large database that takes a minute, as other levels come first. So the
 * room that is left in level 0 is spread over the time that those compactions will take, at the
 * speed that compactions have had. Nobody pauses while LevelDB has nothing to compact.
 *
 * <p>Threads: any.
 */
final class WritePace {
  /** The longest pause: less than a replica waits for its disk. */
  static final Duration MAX_PAUSE = Duration.ofSeconds(2);

  /** Level 0 is to be merged when it has so many tables. */
  private static final int TABLES_AT_MERGE = 7;

  /** The room ends at so many tables. If they are reached, each further table halves the rate. */
  private static final int MAX_TABLES = 10;

  private static final long LOOK_NANOS = Duration.ofMillis(100).toNanos();

  /** Writers may be so far ahead without a pause. */
  private static final double BURST_SECONDS = 0.05;

  /** The speed is a mean over about so long, as a compaction is seen only when it has ended. */
  private static final double MEAN_SECONDS = 30;

  /** A longer time without writes tells no speed: the compactions may have ended early. */
  private static final double MAX_SECONDS_BETWEEN_LOOKS = 3;

  private static final double FIRST_BYTES_PER_SECOND = 100e6;
  private static final double MIN_BYTES_PER_SECOND = 64e3;
  private static final double UNLIMITED = 1e15;

  private final long bufferBytes;
  private final Supplier<LevelSizes> source;
  private final LongSupplier clock;

  private LevelSizes levels = LevelSizes.UNKNOWN;
  private long lookedNanos;
  private double compactingSeconds = 1;
  private double compactedBytes = FIRST_BYTES_PER_SECOND;
  private double bytesPerSecond = UNLIMITED;

  /** The time at which all writes so far would have ended at the allowed rate. */
  private volatile long dueNanos;

  /**
   * @param bufferBytes the size of LevelDB's write buffer
   */
  WritePace(long bufferBytes, Supplier<LevelSizes> source, LongSupplier clock) {
    this.bufferBytes = bufferBytes;
    this.source = source;
    this.clock = clock;
    this.dueNanos = clock.getAsLong();
    this.lookedNanos = dueNanos - LOOK_NANOS;
  }

  /** Counts a write. */
  synchronized void written(long bytes) {
    long now = clock.getAsLong();
    if (now - lookedNanos >= LOOK_NANOS) {
      look((now - lookedNanos) / 1e9);
      lookedNanos = now;
    }
    double ahead = Math.max(-BURST_SECONDS, (dueNanos - now) / 1e9) + bytes / bytesPerSecond;
    dueNanos = now + Math.min((long) (ahead * 1e9), MAX_PAUSE.toNanos());
  }

  /** Returns how far the writers are ahead of the allowed rate. */
  Duration pause() {
    return Duration.ofNanos(Math.max(0, dueNanos - clock.getAsLong()));
  }

  private void look(double secondsAfterLast) {
    LevelSizes before = levels;
    levels = source.get();
    if (before.debtBytes() > 0 && secondsAfterLast <= MAX_SECONDS_BETWEEN_LOOKS) {
      double kept = Math.exp(-secondsAfterLast / MEAN_SECONDS);
      compactingSeconds = kept * compactingSeconds + secondsAfterLast;
      compactedBytes =
          kept * compactedBytes + Math.max(0, levels.compactedBytes() - before.compactedBytes());
    }
    bytesPerSecond =
        levels.debtBytes() == 0 ? UNLIMITED : Math.max(MIN_BYTES_PER_SECOND, allowedRate());
  }

  private double allowedRate() {
    int free = MAX_TABLES - levels.newTables();
    double roomBytes = bufferBytes * (free > 0 ? free : Math.pow(2, free - 1));
    long work = levels.bytesUntilMergeOf(Math.max(TABLES_AT_MERGE, levels.newTables()));
    return roomBytes * (compactedBytes / compactingSeconds) / Math.max(1, work);
  }
}
