package io.troupe.sharding.internal.shard.database;

import io.troupe.persistence.FilePlace;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.shard.machine.Durability;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The shards' database from one opening until it is closed. The next opening has only what was
 * durable, so all that relies on more belongs to this one and ends with it: the machines of the
 * shards, and what is known of their durability. Thread-safe.
 */
public final class Opening {
  private final StateDatabase database;
  private final @Nullable FilePlace files;
  private final Map<Integer, Durability> durabilities = new ConcurrentHashMap<>();

  /** Stops the newest machine of each shard. */
  private final Map<Integer, Consumer<RuntimeException>> watchers = new TreeMap<>();

  private final AtomicBoolean isClosed = new AtomicBoolean();
  private volatile @Nullable RuntimeException failure;

  /**
   * @param files the directory of the engine's files; empty if they are on no disk
   */
  Opening(StateDatabase database, Optional<FilePlace> files) {
    this.database = database;
    this.files = files.orElse(null);
  }

  /** Returns what has become of the engine's files; empty if they are in their place. */
  Optional<String> whyLost() {
    return Optional.ofNullable(files).flatMap(FilePlace::whyLost);
  }

  StateDatabase database() {
    return database;
  }

  /** Returns the durability of a shard. Call it before anything is written to the shard. */
  Durability durability(int shard) {
    Durability known = durabilities.get(shard);
    if (known == null) {
      known = Durability.atOpening(database, shard);
      durabilities.put(shard, known); // a shard has one machine at a time
    }
    return known;
  }

  /** Has the machine of a shard told when this opening fails, at once if it has. */
  void watch(int shard, Consumer<RuntimeException> watcher) {
    synchronized (this) {
      watchers.put(shard, watcher);
    }
    failure().ifPresent(cause -> watcher.accept(unavailable(cause)));
  }

  /** Returns whether a replica of the shard has started on this opening. */
  public synchronized boolean hasMachine(int shard) {
    return watchers.containsKey(shard);
  }

  /** Ends the use of this opening and tells all machines. Returns whether it was in use. */
  boolean fail(RuntimeException cause) {
    List<Consumer<RuntimeException>> all;
    synchronized (this) {
      if (failure != null) {
        return false;
      }
      failure = cause;
      all = List.copyOf(watchers.values());
    }
    all.forEach(watcher -> watcher.accept(unavailable(cause)));
    return true;
  }

  /** Returns why this opening is not used any more; empty while it is. */
  Optional<RuntimeException> failure() {
    return Optional.ofNullable(failure);
  }

  /** Closes the database, once. */
  void close() {
    if (!isClosed.getAndSet(true)) {
      database.close();
    }
  }

  /**
   * Does nothing while this opening is in use.
   *
   * @throws JournalException.Unavailable if it has failed
   */
  void requireUsable() {
    RuntimeException cause = failure;
    if (cause != null) {
      throw unavailable(cause);
    }
  }

  /** Returns what has the replica of a shard start again, on the next opening. */
  static JournalException.Unavailable unavailable(Exception cause) {
    return new JournalException.Unavailable(
        "the shards' database cannot be used now: " + cause.getMessage(), cause);
  }
}
