package io.troupe.simulator.actors;

import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.MendStatus;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.simulator.InvariantViolation;

/**
 * Checks the {@link Trail}s in a backup against each other, and against the mends that were done.
 */
final class MendAudit {
  static final String INVARIANT = "I62";

  /**
   * A mend that was acknowledged.
   *
   * @param before the entity as the mend has found it
   * @param state that the plan has shown
   * @param to the event that has led to that state; 0 if that is not known
   * @param backups how many backups had been asked for at the acknowledgement
   */
  record Acknowledged(String id, MendStatus before, String state, long to, int backups) {}

  private MendAudit() {}

  /**
   * Returns the state of an entity. A mend is whole or absent: each event follows from the state
   * before it, and only the snapshot of a mend changes that state.
   */
  static String stateIn(BackupContent content, String id) {
    String state = textOf(content.state(id).getState());
    long mendedAt = 0;
    for (EventRecord record : content.events(id).values()) {
      long number = record.getEvent().getSequenceNr();
      String event = textOf(record.getEvent().getEvent());
      require(
          Trail.stateBefore(event).equals(state),
          "event %d of %s is '%s', after the state '%s'".formatted(number, id, event, state));
      state = event;
      Snapshot snapshot = content.snapshots(id).get(number);
      if (snapshot != null && snapshot.getMendedAt() == number) {
        state = textOf(snapshot.getState());
        mendedAt = number;
      } else if (snapshot != null) {
        require(
            textOf(snapshot.getState()).equals(state) && snapshot.getMendedAt() == mendedAt,
            "snapshot %d of %s does not follow from '%s' and the mend at %d"
                .formatted(number, id, state, mendedAt));
      }
    }
    return state;
  }

  /** Checks a backup that was asked for after a mend. */
  static void requireHolds(BackupContent content, Acknowledged mend) {
    EventRecord target = content.events(mend.id()).get(mend.to());
    require(
        target == null || textOf(target.getEvent().getEvent()).equals(mend.state()),
        mend + " has another state than its event");
    require(
        holds(content, mend),
        "a later backup lacks the mend of %s at %d to '%s'"
            .formatted(
                mend.id(), Math.max(mend.before().getNewest(), revisionOf(mend)), mend.state()));
  }

  /** Returns whether a store or a backup has a mend. */
  static boolean holds(BackupContent content, Acknowledged mend) {
    String id = mend.id();
    long newest = mend.before().getNewest();
    Snapshot snapshot = content.snapshots(id).getOrDefault(newest, Snapshot.getDefaultInstance());
    return switch (Trail.typeOf(id)) {
      case Trail.SPOILED -> content.snapshots(id).floorKey(newest) == null;
      case Trail.STATE ->
          content.revision(id) > revisionOf(mend)
              || (content.revision(id) == revisionOf(mend)
                  && stateIn(content, id).equals(mend.state()));
      default ->
          snapshot.getMendedAt() == newest && textOf(snapshot.getState()).equals(mend.state());
    };
  }

  private static long revisionOf(Acknowledged mend) {
    return mend.before().getState().getRevision() + 1;
  }

  static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new InvariantViolation(INVARIANT, otherwise);
    }
  }

  private static String textOf(Serialized object) {
    return object.getPayload().toStringUtf8();
  }
}
