package io.troupe.sharding.internal.node;

import com.typesafe.config.Config;
import io.troupe.persistence.DiskSpace;
import io.troupe.sharding.internal.base.StoreSettings;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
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
      long bytes = 0;
      for (Path directory : directories) {
        bytes += bytesOf(directory, LARGE_STORE_BYTES - bytes);
      }
      stored = new Count(bytes, nowNanos);
    }
    return disk.forStoreOf(stored.bytes());
  }

  /** A file that is deleted meanwhile counts as empty. */
  private static long bytesOf(Path path, long enough) {
    if (!Files.isDirectory(path)) {
      return path.toFile().length();
    }
    long bytes = 0;
    try (DirectoryStream<Path> inside = Files.newDirectoryStream(path)) {
      for (Iterator<Path> next = inside.iterator(); bytes < enough && next.hasNext(); ) {
        bytes += bytesOf(next.next(), enough - bytes);
      }
    } catch (IOException | DirectoryIteratorException deleted) {
      return bytes;
    }
    return bytes;
  }
}
