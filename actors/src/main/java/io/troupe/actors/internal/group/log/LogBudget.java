package io.troupe.actors.internal.group.log;

import io.troupe.actors.spi.LogRoom;
import io.troupe.persistence.internal.settings.Heap;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;

/**
 * Holds the limits that the logs of all replicas of a node share. No write is refused for them.
 * Thread-safe.
 *
 * <ul>
 *   <li>Length. When the logs exceed it, the longest is told to shorten itself. So one busy group
 *       may have all of it, many get equal shares, and a group that has come to rest gives its
 *       share back.
 *   <li>Memory. Only the commands of the {@link RecentFrames} are in the heap. Otherwise hundreds
 *       of groups would fill a small heap with what a lagging follower might need. Commands that
 *       the journal cannot give back stay in the heap, and count as length.
 *   <li>Writes that are not durable yet. The logs take turns in a {@link JournalQueue}.
 * </ul>
 */
public final class LogBudget {
  /** The fraction of a log that stays when it is shortened, for followers that are behind. */
  private static final double KEPT = 0.2;

  /** The same where the state is on disk, and shortening costs no snapshot. */
  private static final double KEPT_ON_DISK = 0.8;

  /**
   * The most heap that a frame takes beyond its commands, also when these have left it. With
   * compressed references, it takes about 120 bytes.
   */
  static final int FRAME_BYTES = 200;

  /** A snapshot costs several syncs, so a log below this fraction of the budget is left alone. */
  private static final int MIN_FRACTION = 1024;

  private final TreeSet<Share> byLength =
      new TreeSet<>(
          Comparator.<Share>comparingLong(share -> share.counted)
              .thenComparingLong(share -> share.number));

  /** The usual room for the {@link RecentFrames}. */
  private static final long RECENT_BYTES = 8 << 20;

  /** So many frames without their commands may wait for a machine, however many logs there are. */
  private static final int MIN_FRAMES_TO_APPLY = 1024;

  private final long budgetBytes;
  private final long minBytes;
  private final RecentFrames recentFrames;
  private final JournalQueue journalQueue;
  private final AtomicInteger openLogs = new AtomicInteger();
  private final Set<Runnable> roomWatchers = new LinkedHashSet<>();
  private volatile LogRoom room = LogRoom.AMPLE;
  private long countedBytes;
  private long shares;

  /**
   * Creates the budget of a node.
   *
   * @param budgetBytes the length of all logs
   * @param heap of which the commands get a share
   * @param journalBytes that the journal takes at once
   * @param journalEvents that the journal takes at once
   */
  public LogBudget(long budgetBytes, Heap heap, long journalBytes, int journalEvents) {
    this.budgetBytes = budgetBytes;
    this.minBytes = budgetBytes / MIN_FRACTION;
    this.recentFrames = new RecentFrames(heap.budget(RECENT_BYTES));
    this.journalQueue = new JournalQueue(journalBytes, journalEvents);
  }

  RecentFrames recentFrames() {
    return recentFrames;
  }

  JournalQueue journalQueue() {
    return journalQueue;
  }

  /**
   * Returns the share of a log that is opened.
   *
   * @param isOnDisk whether the state is on disk. Then only the heap of the frames counts: such a
   *     state may have any size, and a follower that misses the log needs all of it
   * @param keepsCommands whether the commands of its frames stay in the heap
   * @param shorten is told how many bytes the log may keep; on any thread, and must not wait
   */
  synchronized Share join(boolean isOnDisk, boolean keepsCommands, LongConsumer shorten) {
    openLogs.incrementAndGet();
    return new Share(shares++, isOnDisk, keepsCommands, shorten);
  }

  /** See {@link io.troupe.actors.spi.ReplicaHost#setLogRoom}. */
  public synchronized void setRoom(LogRoom now) {
    if (now != room) {
      room = now;
      roomWatchers.forEach(Runnable::run);
    }
  }

  LogRoom room() {
    return room;
  }

  /** Runs {@code watcher}, which must not wait, when the room changes. Run the result to end it. */
  synchronized Runnable watchRoom(Runnable watcher) {
    roomWatchers.add(watcher);
    return () -> {
      synchronized (this) {
        roomWatchers.remove(watcher);
      }
    };
  }

  /** One log's share of the budget. Its methods belong to its replica. */
  final class Share {
    private final long number;
    private final boolean isOnDisk;
    private final boolean keepsCommands;
    private final LongConsumer shorten;
    private boolean hasLeft;
    private long logBytes;
    private long snapshotBytes;

    /** The heap that a frame of this log takes, in the mean. */
    private long frameBytes = FRAME_BYTES;

    /** The cost of the log when it was last counted, in bytes. */
    private long cost;

    /**
     * The cost without what the log was told to drop. A log that cannot drop it, because a follower
     * needs it or snapshots fail, so takes nothing from others, and is not told again at once.
     */
    private long counted;

    private Share(long number, boolean isOnDisk, boolean keepsCommands, LongConsumer shorten) {
      this.keepsCommands = keepsCommands;
      this.number = number;
      this.isOnDisk = isOnDisk;
      this.shorten = shorten;
    }

    /**
     * Records the snapshot's size. A log may be as large as its snapshot without counting against
     * the budget. Otherwise a large state would be written to shorten a small log.
     */
    void snapshotHas(long bytes) {
      snapshotBytes = bytes;
    }

    /** Returns how many frames of this log may wait for its machine now. */
    int framesToApply() {
      long share = budgetBytes / Math.max(1, openLogs.get());
      long bytes = Math.max(MIN_FRAMES_TO_APPLY * FRAME_BYTES, share);
      return Math.clamp(bytes / frameBytes, 1, Integer.MAX_VALUE);
    }

    /** Takes note of the log's size. */
    void update(long bytes, int frames) {
      long objects = (long) frames * FRAME_BYTES;
      long commands = keepsCommands ? bytes : 0;
      frameBytes = FRAME_BYTES + commands / Math.max(1, frames);
      long now = isOnDisk ? objects + commands : Math.max(0, objects + bytes - snapshotBytes);
      if (now >= cost && now - cost <= minBytes / 8) {
        return; // most writes take no lock
      }
      synchronized (LogBudget.this) {
        count(Math.min(now, counted + Math.max(0, now - cost)));
        cost = now;
        logBytes = bytes;
        while (countedBytes > budgetBytes && byLength.last().counted > minBytes) {
          byLength.last().shorten();
        }
      }
    }

    /** The replica has stopped. May be called again. */
    void leave() {
      if (!hasLeft) {
        hasLeft = true;
        openLogs.decrementAndGet();
        update(0, 0);
      }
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
