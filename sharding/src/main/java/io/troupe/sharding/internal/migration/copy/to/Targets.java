package io.troupe.sharding.internal.migration.copy.to;

import io.troupe.sharding.internal.migration.copy.core.Entity;
import io.troupe.sharding.internal.node.job.RefusedIdException;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import java.util.List;

/**
 * The three stores into which a copy writes, each through its plugin or into its table. Methods
 * block, and throw a {@code RefusedIdException} for what concerns one id. Thread-safe.
 */
final class Targets {
  private Targets() {}

  /** Writes events of one id, and refuses the id if that fails only for it. */
  interface Writer {
    void write(String id, List<EventRecord> events, boolean hasFailed);
  }

  interface Journal {
    /** Returns the number after which the events of an id must be written. */
    long highest(String id);

    /** Returns whether the journal has this event. */
    boolean has(String id, EventRecord event);

    /** Returns how many of an id's events {@link #finish} must find. */
    long countExpected(Entity entity);

    void append(String id, List<EventRecord> events);

    /** Deletes what is deleted here. The journal must have the later events. */
    void delete(History history);

    /** Deletes what is deleted here, and counts the events that are left. */
    void finish(History history, long expected);

    /** Ends what the writes have started. */
    default void close() {}
  }

  interface Snapshots {
    /** Returns the number of an id's newest snapshot; -1 if there is none. */
    long newestNumber(String id);

    /** Refuses an id whose snapshots cannot be written. A table takes all. */
    default void check(Entity entity) {}

    /** Returns false if the store has this snapshot already. */
    boolean save(String id, Snapshot snapshot);

    /**
     * Deletes the snapshots after a number, that of the id's newest here, from which a recovery
     * would begin. Call it once the journal is known to have the same events. Returns whether there
     * were any.
     */
    boolean deleteAfter(String id, long number);

    /** Deletes the snapshots before a number, but for those that were saved before a time. */
    void deleteBefore(String id, long number, long savedSinceMillis);
  }

  /** A state with a lower revision there is replaced. */
  interface States {
    boolean has(String id);

    /** Checks that the store has this state or an earlier one. */
    void check(String id, StateRecord state);

    /** Returns whether the store was changed. */
    boolean save(String id, StateRecord state);
  }

  static void requireHighest(History history, long stored) {
    if (stored != history.getHighest()) {
      throw new RefusedIdException(
          "its highest number in the journal is " + stored + " instead of " + history.getHighest());
    }
  }
}
