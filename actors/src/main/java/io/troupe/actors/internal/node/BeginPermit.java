package io.troupe.actors.internal.node;

import io.troupe.actors.internal.wire.Addressee;
import io.troupe.persistence.DataDirectory;
import io.troupe.persistence.DurableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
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

  private final Path file;
  private final AtomicBoolean hasLogged = new AtomicBoolean();
  private volatile boolean isGiven;
  private volatile boolean isUsed;

  private BeginPermit(Path file, boolean isGiven) {
    this.file = file;
    this.isGiven = isGiven;
  }

  /**
   * Returns the permit of a directory.
   *
   * @param isNew whether no node has run in the directory yet
   */
  static BeginPermit open(DataDirectory directory, boolean isNew, boolean waitsForCommand)
      throws IOException {
    Path file = directory.resolve(FILE);
    if (isNew && waitsForCommand) {
      DurableFile.write(file, _ -> {});
    }
    return new BeginPermit(file, !waitsForCommand || Files.notExists(file));
  }

  /** Returns what an empty member asks before it begins. The first no is logged. */
  BooleanSupplier of(Addressee member) {
    isUsed = true;
    return () -> {
      if (!isGiven && !hasLogged.getAndSet(true)) {
        LOG.warn(
            "{} has no data on this node, and waits for its other members. If it had data, start"
                + " them with their volumes. To begin it empty, with all else that waits on this"
                + " node, run `troupe init` at this node",
            member);
      }
      return isGiven;
    };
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
