package io.troupe.actors.internal.group.machine;

import io.troupe.actors.spi.BlockedThreads;
import io.troupe.protocols.GroupId;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the code of one state machine on a thread that other groups share, and warns if it is slow
 * again and again. Not thread-safe.
 */
final class UserCode {
  private static final Logger LOG = LoggerFactory.getLogger(UserCode.class);
  private static final Duration SLOW = Duration.ofMillis(250);

  /** The number of quick calls after which a slow machine counts as quick again. */
  private static final int QUICK_AGAIN = 1_000;

  private final GroupId group;
  private final BlockedThreads threads;
  private int callsUntilQuick;
  private boolean isTold;

  UserCode(GroupId group, BlockedThreads threads) {
    this.group = group;
    this.threads = threads;
  }

  /** Returns what {@code code} returns. */
  <T> T run(Supplier<T> code) {
    long startedNanos = System.nanoTime();
    T result = threads.run(code);
    Duration took = Duration.ofNanos(System.nanoTime() - startedNanos);
    if (took.compareTo(SLOW) <= 0) {
      callsUntilQuick = Math.max(0, callsUntilQuick - 1);
      isTold &= callsUntilQuick > 0;
      return result;
    }
    if (callsUntilQuick > 0 && !isTold) {
      isTold = true; // once may have been a pause of this JVM
      LOG.warn(
          "group {}: its state machine took {} ms for one batch, and was as slow shortly before."
              + " The group's requests wait for it. Make it faster, or check this JVM for long"
              + " pauses",
          group,
          took.toMillis());
    }
    callsUntilQuick = QUICK_AGAIN;
    return result;
  }
}
