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
 *   <li>Memory. Each log gets an equal share, and moves older commands to files. Otherwise hundreds
 *       of groups would fill a small heap with what a lagging follower might need.
 *   <li>Writes that are not durable yet. The logs take turns in a {@link JournalQueue}.
 * </ul>
 */
public final class LogBudget {
  /** The fraction of a log that stays when it is shortened, for followers that are behind. */
  private static final double KEPT = 0.2;

  /** The same where the state is on disk, and shortening costs no snapshot. */
  private static final double KEPT_ON_DISK = 0.8;

  /**
   * The most heap that a frame takes beyond its commands, also when these have moved to a file.
   * With compressed references, it takes about 120 bytes.
   */
  static final int FRAME_BYTES = 200;

  /** A snapshot costs several syncs, so a log below this fraction of the budget is left alone. */
  private static final int MIN_FRACTION = 1024;

  private final TreeSet<Share> byLength =
      new TreeSet<>(
          Comparator.<Share>comparingLong(share -> share.counted)
              .thenComparingLong(share -> share.number));

  /** The commands of all logs take at most the heap divided by this. */
  private static final int SHARE_OF_COMMANDS = 16;

  /** The usual memory for a log's frames that are on their way, however many logs there are. */
  private static final long MIN_MEMORY_BYTES = 256 << 10;

  /** So many frames may wait for a machine, however many logs there are. */
  private static final int MIN_FRAMES_TO_APPLY = 1024;

  private final long budgetBytes;
  private final long minBytes;
  private final long memoryBytes;
  private final long minMemoryBytes;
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
    this.memoryBytes = heap.bytes() / SHARE_OF_COMMANDS;
    this.minMemoryBytes = heap.budget(MIN_MEMORY_BYTES);
    this.journalQueue = new JournalQueue(journalBytes, journalEvents);
  }

  JournalQueue journalQueue() {
    return journalQueue;
  }

  /**
   * Returns the share of a log that is opened.
   *
   * @param isOnDisk whether the state is on disk. Then only the heap of the frames counts: such a
   *     state may have any size, and a follower that misses the log needs all of it
   * @param shorten is told how many bytes the log may keep; on any thread, and must not wait
   */
  synchronized Share join(boolean isOnDisk, LongConsumer shorten) {
    openLogs.incrementAndGet();
    return new Share(shares++, isOnDisk, shorten);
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

  /** Returns how many frames of each log may wait for its machine now. */
  int framesToApplyPerLog() {
    long share = budgetBytes / FRAME_BYTES / Math.max(1, openLogs.get());
    return (int) Math.min(Integer.MAX_VALUE, Math.max(MIN_FRAMES_TO_APPLY, share));
  }

  /** Returns how many bytes of commands each log may have in memory now. */
  long memoryBytesPerLog() {
    return Math.max(minMemoryBytes, memoryBytes / Math.max(1, openLogs.get()));
  }

  /** One log's share of the budget. Its methods belong to its replica. */
  final class Share {
    private final long number;
    private final boolean isOnDisk;
    private final LongConsumer shorten;
    private boolean hasLeft;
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
     * Records the snapshot's size. A log may be as large as its snapshot without counting against
     * the budget. Otherwise a large state would be written to shorten a small log.
     */
    void snapshotHas(long bytes) {
      snapshotBytes = bytes;
    }

    /** Takes note of the log's size. */
    void update(long bytes, int frames) {
      long heap = (long) frames * FRAME_BYTES;
      long now = isOnDisk ? heap : Math.max(0, heap + bytes - snapshotBytes);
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
