package io.troupe.sharding.internal.migration.copy.core;

import io.troupe.sharding.internal.node.job.RefusedIdException;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.RememberedEntity;
import io.troupe.sharding.internal.proto.export.StagedId;
import io.troupe.sharding.internal.proto.export.StagedPlace;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The source's records under one persistence id. They are read when they are needed. */
public record Entity(StagedId.Builder staged, Spool spool) {
  public String id() {
    return staged.getId();
  }

  /** Returns the bounds of the events; both are 0 if there never were any. */
  public History history() {
    return staged.getHistory();
  }

  public Optional<EventRecord> event(long number) {
    return events(number - 1).findFirst().filter(event -> numberOf(event) == number);
  }

  /** Returns the events after a number. Those up to the destination's highest may be missing. */
  public Stream<EventRecord> events(long after) {
    EventRows rows = new EventRows(staged);
    return staged.getEventsList().stream()
        .filter(page -> page.getNumber() > after)
        .flatMap(page -> spool.read(page).getHistory().getEventsList().stream())
        .filter(event -> numberOf(event) > after)
        .map(rows::complete);
  }

  public static long numberOf(EventRecord event) {
    return event.getEvent().getSequenceNr();
  }

  /** Returns the snapshots by ascending number. Of several with one number, the last counts. */
  public Stream<Snapshot> snapshots() {
    TreeMap<Long, StagedPlace> byNumber = new TreeMap<>();
    staged.getSnapshotsList().forEach(place -> byNumber.put(place.getNumber(), place));
    return byNumber.values().stream().map(place -> spool.read(place).getSnapshot().getSnapshot());
  }

  /** Returns the number of the newest snapshot; -1 if there is none. */
  public long newestSnapshot() {
    return staged.getSnapshotsList().stream().mapToLong(StagedPlace::getNumber).max().orElse(-1);
  }

  public Optional<StateRecord> state() {
    List<StateRecord> states =
        others().filter(BackupRecord::hasState).map(it -> it.getState().getState()).toList();
    if (states.stream().distinct().count() > 1) {
      throw new RefusedIdException("it has two states: leave one out");
    }
    return states.stream().findFirst();
  }

  public Optional<RememberedEntity> remembered() {
    return others()
        .filter(BackupRecord::hasRemembered)
        .map(BackupRecord::getRemembered)
        .findFirst();
  }

  private Stream<BackupRecord> others() {
    return staged.getOthersList().stream().map(spool::read);
  }
}
