package io.troupe.persistence.state;

import io.troupe.persistence.DiskSpace;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.rocksdb.SstFileManager;

/**
 * Has RocksDB put off each merge that would not leave the {@linkplain DiskSpace#floorBytes floor}
 * of the disk free. By itself, RocksDB looks at the disk only after a merge has filled it, and
 * forgets that when it is closed. RocksDB tries a merge again each second.
 *
 * <p>Threads: any, while the database is open.
 */
final class MergeRoom {
  private static final long FRESH_NANOS = Duration.ofMillis(100).toNanos();

  /** A merge still waits if it was put off within this time. */
  private static final long WAITING_NANOS = Duration.ofSeconds(5).toNanos();

  private final Path files;
  private final SstFileManager limits;
  private volatile long measuredNanos;
  private long putOff;
  private long waitsUntilNanos = System.nanoTime();

  /** Sets the limits before the database is opened, which may begin a merge at once. */
  MergeRoom(Path files, SstFileManager limits) {
    this.files = files;
    this.limits = limits;
    File[] found = files.toFile().listFiles();
    limitTo(found == null ? 0 : Stream.of(found).mapToLong(File::length).sum());
  }

  /** Follows what others have put on the disk, or taken from it. Cheap if it is called often. */
  void update() {
    if (System.nanoTime() - measuredNanos >= FRESH_NANOS) {
      limitTo(limits.getTotalSize());
    }
  }

  /** A flush fails beyond the allowed space, so the floor counts only for merges. */
  private void limitTo(long tableBytes) {
    measuredNanos = System.nanoTime();
    DiskSpace disk = DiskSpace.of(files);
    limits.setMaxAllowedSpaceUsage(disk.totalBytes() == 0 ? 0 : tableBytes + disk.freeBytes());
    limits.setCompactionBufferSize(disk.floorBytes());
  }

  /**
   * Returns whether a merge waits for room.
   *
   * @param backgroundErrors of a database that takes writes; each was a lack of room
   */
  synchronized boolean isAwaited(long backgroundErrors) {
    long now = System.nanoTime();
    if (backgroundErrors > putOff) {
      putOff = backgroundErrors;
      waitsUntilNanos = now + WAITING_NANOS;
    }
    return now - waitsUntilNanos < 0;
  }
}
