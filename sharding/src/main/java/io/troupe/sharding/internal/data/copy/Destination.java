package io.troupe.sharding.internal.data.copy;

import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.util.List;

/**
 * Takes what a {@link Copy} writes. Methods block, and are called for several ids at once. They
 * throw {@link RefusedIdException} for what concerns one id; any other exception ends the copy.
 */
interface Destination {
  /** Sees each record before anything is written, and returns whether it is wanted. */
  boolean takes(BackupRecord record);

  /** Returns whether a recovery would get anything for this event, once it is written. */
  boolean wouldReplay(String id, EventRecord event);

  /** Returns the highest sequence number, deleted or not; 0 for an id that has none. */
  long highest(String id);

  /** Returns whether this very event is stored under its number. */
  boolean has(String id, EventRecord event);

  /**
   * Prepares for a history whose first events are deleted, or all.
   *
   * @param stored the {@link #highest} number here
   */
  void skipDeleted(History history, long stored);

  /** Checks that an id which has some events here may get more. */
  void requireContinuable(String id);

  /** Stores events after the one with the number {@code after}. */
  void append(String id, long after, List<EventRecord> events);

  /**
   * Ends a history whose events are written, and checks that all have arrived.
   *
   * @param replayed for how many of them {@link #wouldReplay} holds
   */
  void finish(History history, long replayed);

  /** Stores a snapshot, a state or a remembered entity. Returns false if it was there already. */
  boolean save(BackupRecord record);
}
