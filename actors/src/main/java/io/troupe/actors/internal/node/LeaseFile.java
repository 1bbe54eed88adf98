package io.troupe.actors.internal.node;

import io.troupe.persistence.DataDirectory;
import io.troupe.persistence.DurableFile;
import io.troupe.protocols.support.SupportTiming;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers across a restart that this node promises a lease that is longer than the default. A
 * node that is restarted with a shorter lease must still keep the promises of its earlier run, and
 * no other node may be there to tell it of them. Without the file, the default lease is assumed; so
 * a node that never had a longer lease has no such file.
 */
final class LeaseFile {
  static final Duration SHORTEST = Duration.ofMillis(200);
  static final Duration LONGEST = Duration.ofSeconds(30);

  private static final Logger LOG = LoggerFactory.getLogger(LeaseFile.class);
  private static final Duration DEFAULT = SupportTiming.DEFAULT.lease();

  private final Path file;
  private final Duration lease;
  private final Duration earlier;
  private final LongSupplier nanoTime;
  private final long startedNanos;

  /** Reads the file, and makes {@code lease} durable in it if that is longer. */
  LeaseFile(DataDirectory directory, Duration lease, LongSupplier nanoTime) throws IOException {
    this.file = directory.resolve("lease");
    this.lease = lease;
    this.nanoTime = nanoTime;
    this.startedNanos = nanoTime.getAsLong();
    this.earlier = Files.exists(file) ? read(file) : DEFAULT;
    if (lease.compareTo(earlier) > 0) {
      write();
    }
  }

  private static Duration read(Path file) throws IOException {
    try {
      return decode(DurableFile.readAll(file));
    } catch (IOException unusable) {
      throw new IOException(
          ("the lease file %s is damaged or unreadable (%s). Wait %d s, the longest lease, after"
                  + " this node has ended; then delete the file, and start the node")
              .formatted(file, unusable.getMessage(), LONGEST.toSeconds()),
          unusable);
    }
  }

  private static Duration decode(byte[] bytes) throws IOException {
    if (bytes.length != Long.BYTES) {
      throw new IOException("its content has " + bytes.length + " bytes");
    }
    Duration lease = Duration.ofMillis(ByteBuffer.wrap(bytes).getLong());
    if (lease.compareTo(SHORTEST) < 0 || lease.compareTo(LONGEST) > 0) {
      throw new IOException("no lease lasts " + lease.toMillis() + " ms");
    }
    return lease;
  }

  /** Returns for how long after this start others may rely on the promises of earlier runs. */
  Duration earlierLease() {
    return earlier;
  }

  /** The run ends. Forgets a longer lease of earlier runs, if their promises are over. */
  void close() {
    if (lease.compareTo(earlier) >= 0 || nanoTime.getAsLong() - startedNanos < earlier.toNanos()) {
      return;
    }
    try {
      if (lease.compareTo(DEFAULT) > 0) {
        write();
      } else {
        Files.deleteIfExists(file);
      }
    } catch (IOException failed) {
      LOG.warn("{} cannot be changed: the next start waits for a longer lease", file, failed);
    }
  }

  private void write() throws IOException {
    byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(lease.toMillis()).array();
    DurableFile.write(file, out -> out.write(bytes));
  }
}
