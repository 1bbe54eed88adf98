package io.troupe.sharding.internal.migration.copy.core;

import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.util.concurrent.atomic.LongAdder;

/**
 * Takes what a {@link Copy} writes. Methods block, and are called for several ids at once. They
 * throw {@link RefusedIdException} for what concerns one id; any other exception ends the copy.
 */
public interface Destination {
  /** Writes events on the threads of some tasks. One thread calls it. */
  interface Appender {
    /**
     * Takes the next event in the order of the source.
     *
     * @param event its {@code previous} is the number of the event before it, deleted or not
     * @param history of its id, without events
     */
    void add(History history, EventRecord event);

    /** Gives the last events to the tasks. */
    void flush();
  }

  /** Counts what was written. Thread-safe. */
  record Written(LongAdder events, LongAdder snapshots, LongAdder states) {}

  /** Sees each record of a file or of the store, and returns whether it is wanted. */
  boolean takes(BackupRecord record);

  /**
   * Compares an id with what is here, and writes nothing.
   *
   * @return the highest sequence number here, deleted or not
   */
  long check(Entity entity);

  Appender appender(OrderedTasks tasks, Refusals refusals, Written written);

  /** Deletes and writes all but events, which are written. */
  void finish(Entity entity, Written written);
}
