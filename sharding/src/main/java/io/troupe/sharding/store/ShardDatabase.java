package io.troupe.sharding.store;

import io.troupe.actors.DiskStateMachine;
import io.troupe.actors.spi.Surroundings;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.store.proto.Command;
import io.troupe.sharding.store.proto.Query;
import io.troupe.sharding.store.proto.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one database that holds all shards of this node. When the disk fails, the replicas of all
 * shards stop. The first that starts again opens the database again, and each applies from its log
 * what was not durable.
 *
 * <p>Thread-safe. It has no thread of its own: it blocks those who start a machine.
 */
final class ShardDatabase implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ShardDatabase.class);

  /** Replicas that start within so long after a failed attempt to open do not try again. */
  private static final long RETRY_NANOS = Duration.ofMillis(250).toNanos();

  private final Surroundings surroundings;
  private final Path directory;
  private final StoreSettings settings;

  /** The newest opening, which may have failed. */
  private volatile Opening opening;

  /** Why the last attempt to open failed, until one succeeds. */
  private @Nullable Exception notOpened;

  private long attemptNanos;
  private boolean isClosed;

  /**
   * Opens the database.
   *
   * @throws UncheckedIOException if the directory cannot be used
   */
  ShardDatabase(Surroundings surroundings, Path directory, StoreSettings settings) {
    this.surroundings = surroundings;
    this.directory = directory;
    this.settings = settings;
    try {
      this.opening = open(surroundings, directory, settings);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Opening open(Surroundings surroundings, Path directory, StoreSettings settings)
      throws IOException {
    return new Opening(
        surroundings.openStates(directory, settings.useNative(), settings.writeBufferBytes()));
  }

  /**
   * Returns a new machine of a shard, which stops when the database fails.
   *
   * @throws JournalException.Unavailable if the database cannot be used now
   */
  DiskStateMachine<Command, Query, Reply> machine(
      int shard, BiFunction<StateDatabase, Durability, ShardMachine> create) {
    Opening now = usable();
    ShardMachine machine = guarded(now, () -> create.apply(now.database(), now.durability(shard)));
    return new GuardedMachine(this, now, shard, machine);
  }

  /** Returns whether the database has anything of a shard; false if it cannot be read now. */
  boolean hasState(int shard) {
    Opening now = opening;
    try {
      return guarded(now, () -> new Transfer(new ShardKeys(shard), now.database()).hasState());
    } catch (JournalException unreadable) {
      return false;
    }
  }

  /** Code that uses the database. */
  @FunctionalInterface
  interface Use<T, E extends Exception> {
    T get() throws E;
  }

  /** Runs code that uses an opening, and ends that opening if the disk fails. */
  <T, E extends Exception> T guarded(Opening used, Use<T, E> code) throws E {
    used.requireUsable();
    try {
      return code.get();
    } catch (JournalException.Unavailable | UncheckedIOException failed) {
      if (used.fail(failed)) {
        LOG.error(
            "The shards' database in {} has failed. Nothing is lost. The replicas on this node"
                + " stop, and go on as soon as the disk works",
            directory,
            failed);
      }
      throw Opening.unavailable(failed);
    }
  }

  /** Returns what is wrong with the database, for the operator. */
  List<String> problems() {
    return opening
        .failure()
        .map(
            cause ->
                "the disk of this node fails or is full, and its replicas wait for it: "
                    + cause.getMessage())
        .stream()
        .toList();
  }

  private synchronized Opening usable() {
    if (isClosed) {
      throw new JournalException.Unavailable("the node has ended");
    } else if (opening.failure().isEmpty()) {
      return opening;
    } else if (notOpened != null && surroundings.nanoTime() - attemptNanos < RETRY_NANOS) {
      throw Opening.unavailable(notOpened);
    }
    try {
      close(opening);
      opening = open(surroundings, directory, settings);
      notOpened = null;
      LOG.info("The shards' database in {} is open again", directory);
      return opening;
    } catch (IOException | UncheckedIOException | JournalException.Unavailable failed) {
      notOpened = failed;
      attemptNanos = surroundings.nanoTime();
      throw Opening.unavailable(failed);
    }
  }

  /** Waits for those who still use the opening; their later calls fail. */
  private void close(Opening used) {
    try {
      used.database().close();
    } catch (RuntimeException failed) {
      LOG.warn("The shards' database in {} was not closed in good order", directory, failed);
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    close(opening);
  }
}
