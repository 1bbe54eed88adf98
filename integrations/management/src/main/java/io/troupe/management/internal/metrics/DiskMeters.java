package io.troupe.management.internal.metrics;

import io.micrometer.core.instrument.Tags;
import io.troupe.sharding.spi.StoreMetrics;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.concurrent.atomic.LongAdder;

/** The gauges of a node's data directory. They are NaN while it cannot be read. Thread-safe. */
final class DiskMeters {
  private final StoreMetrics store;
  private final Path directory;
  private volatile double freeBytes = Double.NaN;
  private volatile double sizeBytes = Double.NaN;
  private volatile double dataBytes = Double.NaN;
  private volatile double debtBytes = Double.NaN;

  DiskMeters(Meters meters, StoreMetrics store) {
    this.store = store;
    this.directory = store.dataDirectory();
    meters.gauge(Metric.DISK_FREE, Tags.empty(), () -> freeBytes);
    meters.gauge(Metric.DISK_SIZE, Tags.empty(), () -> sizeBytes);
    meters.gauge(Metric.DATA, Tags.empty(), () -> dataBytes);
    meters.gauge(Metric.COMPACTION_DEBT, Tags.empty(), () -> debtBytes);
  }

  /** Looks at the disk and at every file. Blocks. */
  void update() {
    debtBytes = (double) store.compactionDebtBytes();
    try {
      FileStore disk = Files.getFileStore(directory);
      freeBytes = (double) disk.getUsableSpace();
      sizeBytes = (double) disk.getTotalSpace();
      dataBytes = bytesOfFiles();
    } catch (IOException unreadable) {
      freeBytes = Double.NaN;
      sizeBytes = Double.NaN;
      dataBytes = Double.NaN;
    }
  }

  /** The store deletes files and directories meanwhile. */
  private double bytesOfFiles() throws IOException {
    LongAdder bytes = new LongAdder();
    Files.walkFileTree(
        directory.toRealPath(),
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            bytes.add(attributes.size());
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException gone) {
            return FileVisitResult.CONTINUE;
          }
        });
    return bytes.doubleValue();
  }
}
