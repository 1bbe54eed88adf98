package io.troupe.sharding.internal.node;

import static io.troupe.persistence.DiskSpace.inMib;

import io.troupe.persistence.DiskSpace;
import io.troupe.sharding.internal.base.DiskRoom;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.ring.Finding;
import java.time.Duration;
import java.util.Optional;

/**
 * Judges the room on this node's disk. The judgement gets worse at once. It gets better only after
 * there has been more room for some seconds, since each merge takes space and gives it back.
 * Replicas run again as soon as they can, because they must apply the deletions. Not thread-safe.
 */
final class OwnRoom {
  static final Duration CALM = Duration.ofSeconds(5);

  private static final long FAST_BYTES_PER_MILLI = 500_000;
  private static final long MIN_PAUSE_MILLIS = 50;
  private static final long MAX_PAUSE_MILLIS = 1000;

  /** From the best to the worst. */
  enum Level {
    ENOUGH,
    /** Shards take users' writes only if a majority of other nodes has room. */
    SHORT,
    /** The replicas of this node wait, too. */
    FULL
  }

  private Level level = Level.ENOUGH;
  private DiskSpace disk = new DiskSpace(0, 0);
  private long confirmedNanos;

  /**
   * Judges anew.
   *
   * @param isMergeWaiting whether the engine has a merge for which the free space is too little
   */
  Level look(DiskSpace now, boolean isMergeWaiting, long nowNanos) {
    disk = now;
    Level found;
    if (now.freeBytes() < now.floorBytes()) {
      found = Level.FULL;
    } else if (isMergeWaiting
        || now.freeBytes() < (level == Level.ENOUGH ? now.reserveBytes() : now.resumeBytes())) {
      found = Level.SHORT;
    } else {
      found = Level.ENOUGH;
    }
    if (found.compareTo(level) >= 0 || nowNanos - confirmedNanos >= CALM.toNanos()) {
      level = found;
      confirmedNanos = nowNanos;
    }
    return level;
  }

  DiskRoom left() {
    if (level != Level.ENOUGH) {
      return DiskRoom.SHORT;
    }
    return disk.freeBytes() < disk.lowBytes() ? DiskRoom.LOW : DiskRoom.AMPLE;
  }

  /** Returns a time in which a fast writer cannot take the disk far into the next level. */
  Duration pause() {
    long next = level == Level.ENOUGH ? disk.reserveBytes() : disk.floorBytes();
    long millis =
        level == Level.FULL || disk.totalBytes() == 0
            ? MAX_PAUSE_MILLIS
            : (disk.freeBytes() - next) / FAST_BYTES_PER_MILLI;
    return Duration.ofMillis(Math.max(MIN_PAUSE_MILLIS, Math.min(MAX_PAUSE_MILLIS, millis)));
  }

  /** Returns the finding for health, unless there is enough room. */
  Optional<Finding> problem() {
    String goal =
        " until "
            + inMib(disk.resumeBytes())
            + " are free and the engine can merge its tables. troupe.sharding.disk-reserve sets the"
            + " reserve; retention needs new events, and so a lower reserve";
    return switch (level) {
      case ENOUGH -> Optional.empty();
      case SHORT ->
          Optional.of(
              FindingCode.DISK_RESERVE.of(
                  "this node has reached the reserve of its disk. A shard refuses writes unless"
                      + " most of its nodes have room",
                  "enlarge the volume, or delete data, as with `troupe erase TYPE ID`," + goal));
      case FULL ->
          Optional.of(
              FindingCode.DISK_FULL.of(
                  "the disk of this node is full, so its replicas wait and cannot even delete",
                  "enlarge the volume, or remove other programs' files from it," + goal));
    };
  }

  /** Returns why the replicas must wait, if they must. */
  Optional<String> whyFull() {
    return level == Level.FULL
        ? Optional.of("less than " + inMib(disk.floorBytes()) + " are free")
        : Optional.empty();
  }
}
