package io.troupe.actors.internal.group.log;

import java.util.Comparator;
import java.util.TreeSet;
import java.util.function.LongConsumer;

/**
 * Bounds the logs of all replicas of a node together. When they exceed the budget, the longest is
 * told to shorten itself. So one busy group may have all of it, many get equal parts, and a group
 * that has come to rest gives its part back. No write is refused for it. Thread-safe.
 */
public final class LogBudget {
  /** The part of a log that stays when it is shortened, for followers that are behind. */
  private static final double KEPT = 0.2;

  /** The same where the state is on disk, and shortening costs no snapshot. */
  private static final double KEPT_ON_DISK = 0.8;

  /** The heap that a frame takes beyond its commands, also when these have moved to a file. */
  static final int FRAME_BYTES = 200;

  /** A snapshot costs several syncs, so a log below this part of the budget is left alone. */
  private static final int LEAST_PART = 1024;

  private final TreeSet<Share> byLength =
      new TreeSet<>(
          Comparator.<Share>comparingLong(share -> share.counted)
              .thenComparingLong(share -> share.number));
  private final long budgetBytes;
  private final long leastBytes;
  private long countedBytes;
  private long shares;

  public LogBudget(long budgetBytes) {
    this.budgetBytes = budgetBytes;
    this.leastBytes = budgetBytes / LEAST_PART;
  }

  /**
   * Returns the share of one life of a replica.
   *
   * @param isOnDisk whether the state is on disk. Then only the heap of the frames counts: such a
   *     state may have any size, and a follower that misses the log needs all of it
   * @param shorten is told how many bytes the log may keep; on any thread, and must not wait
   */
  public synchronized Share join(boolean isOnDisk, LongConsumer shorten) {
    return new Share(shares++, isOnDisk, shorten);
  }

  /** The part of the budget that one log takes. Its methods belong to its replica. */
  public final class Share {
    private final long number;
    private final boolean isOnDisk;
    private final LongConsumer shorten;
    private long logBytes;
    private long snapshotBytes;

    /** The cost of the log when it was last counted, in bytes. */
    private long cost;

    /**
     * The cost without what the log was told to drop. A log that cannot drop it, because a follower
     * needs it or snapshots fail, so takes nothing from others, and is not told again at once.
     */
    private long counted;

    private Share(long number, boolean isOnDisk, LongConsumer shorten) {
      this.number = number;
      this.isOnDisk = isOnDisk;
      this.shorten = shorten;
    }

    /**
     * Takes note of the snapshot's size. So much log is free, or a large state would be written for
     * a short log.
     */
    public void snapshotHas(long bytes) {
      snapshotBytes = bytes;
    }

    /** Takes note of the log's size. */
    public void update(long bytes, int frames) {
      long heap = (long) frames * FRAME_BYTES;
      long now = isOnDisk ? heap : Math.max(0, heap + bytes - snapshotBytes);
      if (now >= cost && now - cost <= leastBytes / 8) {
        return; // most writes take no lock
      }
      synchronized (LogBudget.this) {
        count(Math.min(now, counted + Math.max(0, now - cost)));
        cost = now;
        logBytes = bytes;
        while (countedBytes > budgetBytes && byLength.last().counted > leastBytes) {
          byLength.last().shorten();
        }
      }
    }

    /** The replica has stopped. May be called again. */
    public void leave() {
      update(0, 0);
    }

    private void shorten() {
      count((long) (counted * (isOnDisk ? KEPT_ON_DISK : KEPT)));
      shorten.accept((long) ((double) logBytes * counted / cost));
    }

    private void count(long bytes) {
      byLength.remove(this);
      countedBytes += bytes - counted;
      counted = bytes;
      if (bytes > 0) {
        byLength.add(this);
      }
    }
  }
}
