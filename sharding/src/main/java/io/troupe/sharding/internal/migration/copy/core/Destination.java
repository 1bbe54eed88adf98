package io.troupe.sharding.internal.migration.copy.core;

import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;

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

  /** The tasks and the refusals of a copy that writes, and its counts of what was written. */
  record Writing(
      OrderedTasks tasks,
      Refusals refusals,
      LongAdder events,
      LongAdder snapshots,
      LongAdder states) {
    /** Runs a write of events, which returns their number, unless their id is refused. */
    public void unlessRefused(String id, IntSupplier write) {
      refusals.unlessRefused(id, () -> events.add(write.getAsInt()));
    }
  }

  /** Sees each record of a file or of the store, and returns whether it is wanted. */
  boolean takes(BackupRecord record);

  /**
   * Compares an id with what is here, and writes nothing.
   *
   * @return the highest sequence number here, deleted or not
   */
  long check(Entity entity);

  Appender appender(Writing writing);

  /** Deletes and writes all but events, which are written. */
  void finish(Entity entity, Writing writing);
}
