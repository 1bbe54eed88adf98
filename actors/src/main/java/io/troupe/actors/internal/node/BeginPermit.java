package io.troupe.actors.internal.node;

import io.troupe.actors.internal.wire.Addressee;
import io.troupe.persistence.DataDirectory;
import io.troupe.persistence.DurableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says whether this node may begin the application's groups, registers and synods. Members that all
 * start without their volumes look like those of a new group. So on a node that waits for a
 * command, a new data directory gets a file that only the command removes.
 *
 * <p>A node without the permit still agrees when another member begins, so one member with the
 * permit is enough. Thread-safe.
 */
final class BeginPermit {
  private static final Logger LOG = LoggerFactory.getLogger(BeginPermit.class);
  private static final String FILE = "awaits-init";

  /** Longer than a member takes to hear its leader after a start, and than its election timeout. */
  private static final long PATIENCE_NANOS = Duration.ofSeconds(10).toNanos();

  /** The latest of a series of refusals, with the time of the first. */
  private record Refusal(Addressee member, long firstNanos, long lastNanos) {}

  private final Path file;
  private final LongSupplier nanoTime;
  private @Nullable Refusal refusal;
  private volatile boolean isGiven;
  private volatile boolean isUsed;

  private BeginPermit(Path file, boolean isGiven, LongSupplier nanoTime) {
    this.file = file;
    this.nanoTime = nanoTime;
    this.isGiven = isGiven;
  }

  /**
   * Returns the permit of a directory.
   *
   * @param isNew whether no node has run in the directory yet
   */
  static BeginPermit open(
      DataDirectory directory, boolean isNew, boolean waitsForCommand, LongSupplier nanoTime)
      throws IOException {
    Path file = directory.resolve(FILE);
    if (isNew && waitsForCommand) {
      DurableFile.write(file, _ -> {});
    }
    return new BeginPermit(file, !waitsForCommand || Files.notExists(file), nanoTime);
  }

  /** Returns what an empty member asks before it begins. The first no is logged. */
  BooleanSupplier of(Addressee member) {
    isUsed = true;
    return () -> {
      if (!isGiven) {
        noteRefusal(member);
      }
      return isGiven;
    };
  }

  private synchronized void noteRefusal(Addressee member) {
    if (refusal == null) {
      LOG.warn(
          "{} has no data on this node, and waits for its other members. If it had data, start them"
              + " with their volumes. To bootstrap it empty, with everything else that waits on"
              + " this node, run `troupe init` at this node",
          member);
    }
    long now = nanoTime.getAsLong();
    refusal = new Refusal(member, recentRefusal().map(Refusal::firstNanos).orElse(now), now);
  }

  private Optional<Refusal> recentRefusal() {
    return Optional.ofNullable(refusal)
        .filter(it -> nanoTime.getAsLong() - it.lastNanos() < PATIENCE_NANOS);
  }

  /**
   * Returns one of the members that have asked for the permit in vain for a while, and still do.
   */
  synchronized Optional<Addressee> waiting() {
    return recentRefusal()
        .filter(it -> !isGiven && it.lastNanos() - it.firstNanos() >= PATIENCE_NANOS)
        .map(Refusal::member);
  }

  /** Returns whether the application has started something here that this node may not begin. */
  boolean isAwaited() {
    return isUsed && !isGiven;
  }

  /** Gives the permit for the life of the directory. Blocks for a sync. */
  void give() {
    try {
      DurableFile.delete(file);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    isGiven = true;
  }
}
