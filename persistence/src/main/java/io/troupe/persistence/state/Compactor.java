package io.troupe.persistence.state;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.KeyRanges;
import io.troupe.persistence.database.KeyRanges.Range;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives back the space of deleted entries, on a thread that lives while there are requests. It ends
 * when the database is closed.
 *
 * <p>Threads: any.
 */
final class Compactor {
  private static final Logger LOG = LoggerFactory.getLogger(Compactor.class);

  /** Requests that arrive within this time are served together. */
  private static final long GATHER_NANOS = Duration.ofSeconds(1).toNanos();

  /** Compacts ranges, which are in order and do not overlap. Blocks. */
  @FunctionalInterface
  interface Compaction {
    void run(List<Range> ranges) throws IOException;
  }

  private final Path database;
  private final Compaction compaction;
  private final KeyRanges requested = new KeyRanges();
  private boolean isRunning;

  Compactor(Path database, Compaction compaction) {
    this.compaction = compaction;
    this.database = database;
  }

  /** See {@link StateDatabase#compact}. */
  synchronized void request(byte[] from, byte[] to) {
    if (Arrays.compareUnsigned(from, to) > 0) {
      throw new IllegalArgumentException(
          "the range from "
              + Arrays.toString(from)
              + " to "
              + Arrays.toString(to)
              + " is reversed");
    }
    requested.add(new Range(from.clone(), to.clone()));
    if (!isRunning) {
      Thread thread = new Thread(this::run, "troupe-state-compaction");
      thread.setDaemon(true);
      thread.start();
      isRunning = true;
    }
  }

  private void run() {
    do {
      LockSupport.parkNanos(GATHER_NANOS);
      try {
        compaction.run(takeRequested());
      } catch (JournalException.Unavailable e) {
        LOG.debug("{} was closed during a compaction", database, e);
      } catch (IOException | RuntimeException e) {
        LOG.warn("Could not free disk space in {}: {}", database, e.toString());
      }
    } while (hasMore());
  }

  private synchronized boolean hasMore() {
    isRunning = !requested.isEmpty();
    return isRunning;
  }

  private synchronized List<Range> takeRequested() {
    return requested.takeAll();
  }
}
