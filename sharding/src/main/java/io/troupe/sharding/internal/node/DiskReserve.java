package io.troupe.sharding.internal.node;

import com.typesafe.config.Config;
import io.troupe.persistence.DiskSpace;
import io.troupe.sharding.internal.common.StoreSettings;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Gives a volume the reserve that is configured, or that the store needs. Not thread-safe. */
final class DiskReserve {
  private static final long FRESH_NANOS = Duration.ofSeconds(1).toNanos();

  /** No reserve grows with a store beyond this size, so no more files are counted. */
  private static final long LARGE_STORE_BYTES = 2L << 30;

  private record Count(long bytes, long nanos) {}

  private final @Nullable Long configured;
  private final List<Path> directories;
  private @Nullable Count stored;

  DiskReserve(Config system, List<Path> directories) {
    this.configured = configuredIn(system).orElse(null);
    this.directories = directories;
  }

  static Optional<Long> configuredIn(Config system) {
    return StoreSettings.section(system).bytesOrAuto("disk-reserve", 128L << 20, 1L << 40);
  }

  /** Looks at the store's files only if the volume lacks the room that suffices for any store. */
  DiskSpace applyTo(DiskSpace disk, long nowNanos) {
    if (configured != null) {
      return disk.withReserve(configured);
    } else if (disk.freeBytes() >= disk.resumeBytes()) {
      return disk;
    }
    if (stored == null || nowNanos - stored.nanos() >= FRESH_NANOS) {
      File[] all = directories.stream().map(Path::toFile).toArray(File[]::new);
      stored = new Count(bytesOf(all, LARGE_STORE_BYTES), nowNanos);
    }
    return disk.forStoreOf(stored.bytes());
  }

  /** A file that is deleted meanwhile counts as empty. */
  private static long bytesOf(File[] files, long enough) {
    long bytes = 0;
    for (int i = 0; i < files.length && bytes < enough; i++) {
      File[] inside = files[i].listFiles();
      bytes += inside == null ? files[i].length() : bytesOf(inside, enough - bytes);
    }
    return bytes;
  }
}
