package io.troupe.protocols.raft;

import io.troupe.protocols.InternalApi;
import java.time.Duration;

/**
 * Bounds of one replica. All replicas of a group should use the same.
 *
 * @param heartbeatIntervalNanos how often a leader makes itself heard, unless it knows that the
 *     followers' nodes live
 * @param electionTimeoutNanos after how long without a leader an election may start; each wait is
 *     drawn between once and twice this. At least 3 heartbeats
 * @param diskStallTimeoutNanos a leader whose oldest write is older steps down; one whose disk is
 *     behind what is committed for as long should transfer leadership
 * @param maxInflightFrames frames sent to one follower and not yet acknowledged
 * @param maxInflightBytes bytes of frames or of a snapshot sent to one follower and not yet
 *     acknowledged
 * @param maxMessageBytes frames' bytes in one message, unless a single frame is larger
 * @param maxUncommittedBytes bytes proposed and not yet committed, before proposals are refused
 * @param maxPendingReads reads waiting for their quorum round, before reads are refused
 * @param snapshotAfterBytes bytes committed since the last snapshot that ask for the next, at
 *     least: see {@link #snapshotAfter}
 * @param retainedBytes bytes of frames that a compaction keeps for slow followers
 * @param maxLogBytes bytes of frames held in all, before proposals are refused; at least {@code
 *     retainedBytes + snapshotAfterBytes}
 */
@InternalApi
public record RaftSettings(
    long heartbeatIntervalNanos,
    long electionTimeoutNanos,
    long diskStallTimeoutNanos,
    int maxInflightFrames,
    long maxInflightBytes,
    int maxMessageBytes,
    long maxUncommittedBytes,
    int maxPendingReads,
    long snapshotAfterBytes,
    long retainedBytes,
    long maxLogBytes) {

  /**
   * The leader of a group at rest makes itself heard so often. Only what was lost needs that:
   * followers at rest rely on what their nodes know of each other.
   */
  public static final Duration REST_INTERVAL = Duration.ofMinutes(1);

  public RaftSettings {
    positive("heartbeat interval", heartbeatIntervalNanos);
    positive("disk stall timeout", diskStallTimeoutNanos);
    positive("in-flight frames", maxInflightFrames);
    positive("in-flight bytes", maxInflightBytes);
    positive("message bytes", maxMessageBytes);
    positive("uncommitted bytes", maxUncommittedBytes);
    positive("pending reads", maxPendingReads);
    positive("bytes between snapshots", snapshotAfterBytes);
    positive("log bytes", maxLogBytes);
    if (retainedBytes < 0) {
      throw new IllegalArgumentException("retained bytes must not be negative: " + retainedBytes);
    }
    if (maxLogBytes - retainedBytes < snapshotAfterBytes) {
      throw new IllegalArgumentException(
          "log bytes ("
              + maxLogBytes
              + ") must be at least retained bytes ("
              + retainedBytes
              + ") plus bytes between snapshots ("
              + snapshotAfterBytes
              + "), or a full log could never be compacted");
    }
    if (electionTimeoutNanos < 3 * heartbeatIntervalNanos) {
      throw new IllegalArgumentException(
          "the election timeout ("
              + Duration.ofNanos(electionTimeoutNanos).toMillis()
              + " ms) must be at least 3 heartbeat intervals ("
              + Duration.ofNanos(heartbeatIntervalNanos).toMillis()
              + " ms each)");
    }
  }

  /** Returns what is used unless configured otherwise. */
  public static RaftSettings defaults() {
    return new RaftSettings(
        Duration.ofMillis(50).toNanos(),
        Duration.ofMillis(300).toNanos(),
        Duration.ofSeconds(5).toNanos(),
        256,
        4 << 20,
        128 << 10,
        16 << 20,
        100_000,
        64 << 20,
        16 << 20,
        256 << 20);
  }

  /**
   * Returns how much is committed before the next snapshot is taken: as much as the last one had
   * bytes, so that a large state is not written again and again. But never more than a quarter of
   * the log, unless {@code snapshotAfterBytes} is.
   */
  long snapshotAfter(long lastBytes) {
    return Math.max(snapshotAfterBytes, Math.min(lastBytes, maxLogBytes / 4));
  }

  /**
   * Returns how long a leader may send nothing to a follower whose node is known to live: half an
   * election timeout.
   */
  long silenceNanos() {
    return electionTimeoutNanos / 2;
  }

  /** Returns how much longer a replica is waited for if its node is known to live. */
  long patienceNanos() {
    return 2 * electionTimeoutNanos;
  }

  /**
   * Returns when a leader at rest makes itself heard next, within a rest interval. The leaders of a
   * node do so at whole seconds, so that their messages travel together and wake its threads once.
   */
  static long nextBeatAtRestNanos(long nowNanos) {
    long latest = nowNanos + REST_INTERVAL.toNanos();
    return latest - Math.floorMod(latest, Duration.ofSeconds(1).toNanos());
  }

  private static void positive(String what, long value) {
    if (value <= 0) {
      throw new IllegalArgumentException(what + " must be positive: " + value);
    }
  }
}
