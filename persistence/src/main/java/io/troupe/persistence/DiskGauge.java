package io.troupe.persistence;

import java.nio.file.Path;
import org.apache.pekko.annotation.InternalApi;

/**
 * Gives the {@link DiskSpace} of a directory to callers that ask before each write. It asks the
 * file system at most every 10 ms. Threads: any.
 */
@InternalApi
public final class DiskGauge {
  private static final long FRESH_NANOS = 10_000_000;

  private record Reading(DiskSpace space, long nanos) {}

  private final Path directory;
  private volatile Reading last;

  public DiskGauge(Path directory) {
    this.directory = directory;
    this.last = new Reading(DiskSpace.of(directory), System.nanoTime());
  }

  public DiskSpace now() {
    Reading known = last;
    long now = System.nanoTime();
    if (now - known.nanos() >= FRESH_NANOS) {
      known = new Reading(DiskSpace.of(directory), now);
      last = known;
    }
    return known.space();
  }
}
