package io.troupe.sharding.internal.backup.mend;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.Backup;
import io.troupe.sharding.internal.backup.mend.TrialStates.State;
import io.troupe.sharding.internal.backup.saved.SavedEntity;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.ListedMend;
import io.troupe.sharding.internal.proto.store.MendEntity;
import io.troupe.sharding.internal.proto.store.MendRecord;
import io.troupe.sharding.internal.proto.store.MendStatus;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a request does to one entity. Changes nothing. A stage fails with a {@link Refusal}
 * if the entity cannot have that mend.
 */
final class EntityPlan {
  /** The decision for an entity that is not refused. */
  sealed interface Outcome {}

  record Unchanged(String why) implements Outcome {}

  /**
   * A mend that is ready for its shard.
   *
   * @param change has only its oneof, and the place of its snapshot
   * @param rewind present if writes of the entity will no longer count
   */
  record Planned(
      MendEntity.Builder change, State before, State after, String note, Optional<Rewind> rewind)
      implements Outcome {
    private Planned as(Rewind undone) {
      return new Planned(change, before, after, note, Optional.of(undone));
    }
  }

  /**
   * The moment to which an entity goes back.
   *
   * @param to its last event at that moment; 0 for a durable state
   * @param backedUp the entity at that moment, if a backup has it
   */
  record Rewind(long to, Optional<SavedEntity> backedUp) {}

  private static final String ONCE_MORE =
      "To go back once more, repair it to the last event that this one has taken back";

  private final TrialStates trials;
  private final StoredEntity stored;
  private final MendStatus status;
  private final MendRequest request;
  private final MendList mends;
  private final @Nullable BackedUpEntities backup;

  EntityPlan(TrialStates trials, MendRequest request, Optional<BackedUpEntities> backup) {
    this.trials = trials;
    this.stored = trials.stored();
    this.status = stored.status();
    this.request = request;
    this.mends = request.takenBack().map(stored.mends()::completedBy).orElseGet(stored::mends);
    this.backup = backup.orElse(null);
  }

  CompletionStage<Outcome> decide() {
    boolean isEmpty = stored.newest() == 0 && status.getState().getRevision() == 0;
    if (status.getWasErased() && (isEmpty || backup != null)) {
      throw new Refusal("it was erased, and no repair brings erased data back");
    } else if (isEmpty && stored.highest() > 0) {
      throw new Refusal(
          "a migration or a copy job has brought it without events, and it has written none to take"
              + " back");
    } else if (isEmpty) {
      throw new Refusal(
          "no event and no durable state is stored under TYPE|ID: check the type and the id. An"
              + " entity with another persistence id cannot be repaired");
    } else if (isRepeat() && (request instanceof MendRequest.Undo || trials.behavior().isEmpty())) {
      return completedStage(repeated());
    } else if (request instanceof MendRequest.Undo && status.getLast().getMend() == 0) {
      return unchanged("this store has no repair of it to undo");
    }
    Snapshot present = stored.newestSnapshot();
    if (!isRepeat()) {
      return decide(present);
    } else if (!(request instanceof MendRequest.DropSnapshots)) {
      return repeatedOr(repeated(), () -> decide(present));
    }
    return decide(present) // the entity may have new wrong snapshots
        .exceptionallyCompose(failure ->
            Stages.causeOf(failure) instanceof Refusal
                ? repeatedOr(repeated(), () -> CompletableFuture.failedStage(failure))
                : CompletableFuture.failedStage(failure));
  }

  /** A repeat has nothing to do only while the entity recovers with its mend. */
  private CompletionStage<Outcome> repeatedOr(
      Outcome same, Supplier<CompletionStage<Outcome>> otherwise) {
    return trials
        .present()
        .thenCompose(state ->
            state.hasFailed() || stored.newestSnapshot().getMendedAt() < stored.mendedAt()
                ? otherwise.get()
                : completedStage(same));
  }

  private boolean isRepeat() {
    return isMadeElsewhere() || status.getLast().getRequest().equals(request.text());
  }

  /**
   * A restore or an import brings the list of mends, which says to which event each has gone back.
   * The list does not say which was asked for last, so each counts as that one.
   */
  private boolean isMadeElsewhere() {
    MendRecord last = status.getLast();
    boolean isListBrought =
        last.getMend() == 0 || (last.hasDropFrom() && last.getDropFrom() < mends.end());
    return isListBrought
        && request instanceof MendRequest.ToEvent to
        && mends.hasMendTo(to.sequenceNr());
  }

  private Outcome repeated() {
    return new Unchanged(
        isMadeElsewhere()
            ? "a restore or an import has brought this repair. " + ONCE_MORE
            : "its last repair was this one: " + request.text());
  }

  /** Most entities of a search for wrong snapshots need no recovery. */
  private CompletionStage<Outcome> decide(Snapshot present) {
    if (request instanceof MendRequest.DropSnapshots drop
        && stored.newest() > 0
        && !isSince(present, drop.since())) {
      return unchanged("this store has no snapshot of it since " + drop.since());
    }
    return trials
        .isDurable(/* needsSnapshots= */ !(request instanceof MendRequest.Undo))
        .thenCompose(isDurable -> isDurable ? ofState() : ofEvents(present));
  }

  private static boolean isSince(Snapshot snapshot, Instant time) {
    return snapshot.hasState()
        && !Instant.ofEpochMilli(snapshot.getTimestamp())
            .isBefore(time.truncatedTo(ChronoUnit.MILLIS));
  }

  private CompletionStage<Outcome> ofState() {
    long revision = status.getState().getRevision();
    if (request instanceof MendRequest.Undo && status.getLast().hasState()) {
      StateRecord saved = status.getLast().getState();
      long later = revision - saved.getRevision() - 1;
      return replaceState(
              MendEntity.newBuilder().setUndo(true),
              saved,
              undoNote()
                  + (later > 0 ? "; the revisions after that repair are lost: " + later : ""))
          .thenApply(Outcome.class::cast);
    } else if (backup == null) {
      throw new Refusal(
          "it has a durable state, and neither events nor snapshots: repair it from a backup");
    }
    SavedEntity saved = inBackup(it -> it.state().getRevision());
    StateRecord good = saved.state();
    return replaceState(
            MendEntity.newBuilder().setState(good),
            good,
            "revision %d from %s becomes revision %d"
                .formatted(good.getRevision(), backupName(), revision + 1))
        .thenApply(planned -> planned.as(new Rewind(0, Optional.of(saved))));
  }

  private CompletionStage<Planned> replaceState(
      MendEntity.Builder change, StateRecord state, String note) {
    return trials
        .of(status.getState())
        .thenCompose(
            before -> trials.of(state).thenApply(after -> planned(change, before, after, note)));
  }

  private CompletionStage<Outcome> ofEvents(Snapshot present) {
    if (stored.newest() == 0
        || (request instanceof MendRequest.Undo && !status.getLast().hasDropFrom())) {
      throw new Refusal(
          "the store has a durable state of it, but its behavior is event sourced: deploy the"
              + " behavior that has written it");
    }
    return switch (request) {
      case MendRequest.DropSnapshots(Instant since) -> dropSnapshots(present, since);
      case MendRequest.ToEvent to -> rewind(present, new Rewind(to.sequenceNr(), Optional.empty()));
      case MendRequest.Undo _ -> undo(present);
      case MendRequest.FromBackup _ -> fromBackup(present);
    };
  }

  private CompletionStage<Outcome> fromBackup(Snapshot present) {
    SavedEntity saved = inBackup(it -> Math.max(it.highest(), it.snapshotNumber()));
    // The snapshot of a copied id may be beyond its last event.
    long to = Math.max(saved.highest(), Math.min(saved.snapshotNumber(), stored.newest()));
    return rewind(present, new Rewind(to, Optional.of(saved)));
  }

  /**
   * Returns the newest snapshot that a drop leaves. The snapshot of a mend stays, however young.
   */
  private CompletionStage<Snapshot> keptBy(Snapshot present, Instant since) {
    long mendedAt = present.getMendedAt();
    return stored
        .snapshot(present.getSequenceNr(), lastMillisBefore(since))
        .thenCompose(older ->
            older.getMendedAt() < mendedAt
                ? stored.snapshot(mendedAt, Long.MAX_VALUE)
                : completedStage(older));
  }

  private static long lastMillisBefore(Instant time) {
    return time.isAfter(Instant.EPOCH) ? time.toEpochMilli() - 1 : -1;
  }

  /**
   * Retention has deleted the snapshot of the last mend, and only the snapshots that are to go hold
   * that mend. So the events that count give that snapshot again (I113).
   */
  private CompletionStage<Outcome> mendAgain(Snapshot present, Instant since) {
    if (mends.lastUnknown() > 0) {
      throw new Refusal(
          "its snapshots hold a repair at event %d, and its data does not tell which events that repair has taken back: choose a later time, or repair it with --to-event and --taken-back"
              .formatted(mends.lastUnknown()));
    }
    long last = mends.lastCounted(mends.end());
    String note =
        "its snapshots from event %d on are dropped; its repairs stay in force"
            .formatted(mends.end());
    return stateFrom(trials.startOfReplay(last, lastMillisBefore(since), mends), mends)
        .thenCompose(state -> {
          Snapshot next = snapshotOf(state, mends);
          requireEvents(next, stored.newest());
          return replaceSnapshot(changeTo(next), present, next, note);
        })
        .thenApply(Outcome.class::cast);
  }

  private CompletionStage<Outcome> dropSnapshots(Snapshot present, Instant since) {
    return keptBy(present, since)
        .thenCompose(kept -> {
          if (kept.equals(present)) {
            return keepSnapshotOfMend(present);
          }
          if (kept.getMendedAt() < mends.end()) {
            return mendAgain(present, since);
          }
          requireEvents(kept, stored.newest());
          long from = kept.hasState() ? kept.getSequenceNr() + 1 : 0;
          String note =
              kept.hasState()
                  ? "its snapshots after event %d are dropped".formatted(from - 1)
                  : "all its snapshots are dropped";
          return replaceSnapshot(MendEntity.newBuilder().setDropFrom(from), present, kept, note)
              .thenApply(Outcome.class::cast);
        })
        .thenApplyAsync(
            outcome ->
                outcome instanceof Planned it && trials.areSame(it.before(), it.after())
                    ? new Unchanged("its snapshot gives the same state as its events")
                    : outcome,
            trials.setup().usersCode());
  }

  private CompletionStage<Outcome> keepSnapshotOfMend(Snapshot present) {
    return trials
        .reads(present)
        .thenApply(isRead -> {
          if (!isRead) {
            throw new Refusal(
                "it cannot read the snapshot of its repair at event %d: repeat that repair, which `troupe entity TYPE ID` shows"
                    .formatted(present.getMendedAt()));
          }
          return new Unchanged("its newest snapshot is that of a repair");
        });
  }

  /**
   * If the entity cannot read its mends any more, the repeat of any of them makes all of them
   * again.
   */
  private CompletionStage<Outcome> rewind(Snapshot present, Rewind rewind) {
    if (rewind.to() > stored.newest()) {
      throw new Refusal(
          "it has no event %d: its last event is %d".formatted(rewind.to(), stored.newest()));
    }
    MendList earlier =
        rewind
            .backedUp()
            .map(it ->
                it.snapshot(SnapshotSelectionCriteria.latest())
                    .map(MendList::of)
                    .orElse(MendList.NONE))
            .orElseGet(() -> mends.upTo(rewind.to()));
    // The backup of the last mend tells what that mend has taken back.
    boolean isToldByBackup =
        backup != null
            && isRepeat()
            && mends.lastUnknown() == mends.end()
            && rewind.to() < mends.end();
    MendList all = isToldByBackup ? earlier.plus(rewind.to(), mends.end()) : mends;
    // A mend to event 0 needs no earlier event, but it may be a repeat.
    all.firstMissingIn(earlier, all.lastUnknown() > 0 ? Math.max(1, rewind.to()) : rewind.to())
        .ifPresent(EntityPlan::refuseFor);
    Supplier<CompletionStage<Outcome>> anew =
        () -> saveSnapshot(present, rewind, earlier.plus(rewind.to(), stored.newest()), false);
    if (!all.hasMendTo(rewind.to()) || status.getDeletedTo() > all.end()) {
      return anew.get();
    }
    return trials
        .reads(present)
        .thenCompose(isRead -> {
          if (!isRead || present.getMendedAt() < all.end()) {
            return saveSnapshot(present, rewind, all.after(earlier, rewind.to()), true);
          }
          return wereMendsMadeAgain()
              ? repeatedOr(
                  new Unchanged("its last repair has made this one again. " + ONCE_MORE), anew)
              : anew.get();
        });
  }

  private boolean wereMendsMadeAgain() {
    MendList replaced = stored.replacedMends();
    return status.getLast().getDropFrom() == mends.end()
        && replaced.end() == mends.end()
        && mends.firstMissingIn(replaced, mends.end()).isEmpty();
  }

  private static void refuseFor(ListedMend mend) {
    throw new Refusal(
        mend.hasTo()
            ? "a repair has taken back its events %d to %d, and they would count again: choose an earlier or a later state, or undo that repair"
                .formatted(mend.getTo() + 1, mend.getAt())
            : "it has a repair at event %d, and its data does not tell which events up to there were taken back. Which were they? Name them with --taken-back, such as 3,6-7, or let them count again with --taken-back none"
                .formatted(mend.getAt()));
  }

  /** Returns the state of the events that count, up to the last mend of a list. */
  private CompletionStage<Serialized> stateWith(MendList list, Rewind rewind) {
    Executor usersCode = trials.setup().usersCode();
    long last = list.lastCounted(list.end());
    CompletionStage<Snapshot> first =
        rewind.backedUp().isEmpty()
            ? trials.startOfReplay(Math.max(last, rewind.to()), Long.MAX_VALUE, list)
            : trials
                .of(rewind.backedUp().get())
                .thenApplyAsync(trials::asSnapshot, usersCode)
                .thenApply(state ->
                    Snapshot.newBuilder().setSequenceNr(rewind.to()).setState(state).build());
    return stateFrom(first, list);
  }

  private CompletionStage<Serialized> stateFrom(CompletionStage<Snapshot> first, MendList list) {
    long last = list.lastCounted(list.end());
    return first
        .thenCompose(start -> {
          if (start.getSequenceNr() < list.lastUnknown()) {
            refuseFor(list.all().getFirst());
          }
          requireEvents(start, last);
          return trials.load(start, start.getSequenceNr(), last, list);
        })
        .thenCompose(trials::of)
        .thenApplyAsync(trials::asSnapshot, trials.setup().usersCode());
  }

  private static Snapshot snapshotOf(Serialized state, MendList list) {
    return Snapshot.newBuilder()
        .setSequenceNr(list.end())
        .setMendedAt(list.end())
        .addAllMends(list.all())
        .setState(state)
        .build();
  }

  private static String eventsAfter(long number, long last) {
    long first = number + 1;
    if (first > last) {
      return "it has no later event";
    }
    return first == last
        ? "event %d no longer counts for its state; queries still get it, and projections keep what they have made of it"
            .formatted(first)
        : "the events %d to %d no longer count for its state; queries still get them, and projections keep what they have made of them"
            .formatted(first, last);
  }

  private CompletionStage<Outcome> undo(Snapshot present) {
    MendRecord last = status.getLast();
    CompletionStage<Snapshot> old =
        last.getSnapshotsCount() > 0
            ? completedStage(last.getSnapshots(0))
            : stored.snapshot(last.getDropFrom() - 1, Long.MAX_VALUE);
    return old.thenCompose(
            start -> {
              requireEvents(start, stored.newest());
              return replaceSnapshot(
                  MendEntity.newBuilder().setUndo(true),
                  present,
                  start,
                  undoNote() + noteOfSkipped(start));
            })
        .thenApply(Outcome.class::cast);
  }

  private String undoNote() {
    return "undoes the repair '" + status.getLast().getRequest() + "'";
  }

  /** The store does not know whether a projection has passed an event before or after the mend. */
  private String noteOfSkipped(Snapshot start) {
    List<String> events = mends.takenBackSince(MendList.of(start));
    return events.isEmpty()
        ? ""
        : ("; the events %s count again, but a projection that has reached them since that repair"
                + " has skipped them for good: add them to its read model with a command of your"
                + " own")
            .formatted(String.join(",", events));
  }

  /** The state after the mend is recovered from the new snapshot's bytes, as the entity will do. */
  private CompletionStage<Outcome> saveSnapshot(
      Snapshot present, Rewind rewind, MendList list, boolean isAgain) {
    ListedMend last = list.all().getLast();
    String note =
        (backup == null ? "" : "the state is from " + backupName() + ", and ")
            + eventsAfter(last.getTo(), last.getAt())
            + (list.all().size() > 1 ? "; its earlier repairs stay in force" : "")
            + (isAgain ? "; this replaces its lost repair, and later events count" : "");
    return stateWith(list, rewind)
        .thenCompose(state -> {
          Snapshot next = snapshotOf(state, list);
          return replaceSnapshot(changeTo(next), present, next, note);
        })
        .thenApply(planned -> isAgain ? planned : planned.as(rewind));
  }

  private MendEntity.Builder changeTo(Snapshot next) {
    MendEntity.Builder change =
        MendEntity.newBuilder().setSnapshot(next.getState()).addAllMends(next.getMendsList());
    return next.getSequenceNr() == stored.newest()
        ? change
        : change.setSnapshotAt(next.getSequenceNr());
  }

  private CompletionStage<Planned> replaceSnapshot(
      MendEntity.Builder change, Snapshot present, Snapshot next, String note) {
    return trials
        .of(present, stored.newest())
        .thenCompose(before ->
            trials
                .of(next, stored.newest())
                .thenApply(after -> planned(change, before, after, note)));
  }

  /** Only an undo may leave an entity that cannot recover. */
  private static Planned planned(
      MendEntity.Builder change, State before, State after, String note) {
    return change.hasUndo() && after.hasFailed()
        ? new Planned(
            change,
            before,
            after,
            note + "; views of its type cannot be read until it recovers",
            Optional.empty())
        : new Planned(change, before, after.orRefuse(), note, Optional.empty());
  }

  private void requireEvents(Snapshot start, long to) {
    if (start.getSequenceNr() < Math.min(to, status.getDeletedTo())) {
      throw new Refusal(
          "its events %d to %d are deleted, so that state cannot be replayed: repair it from a backup"
              .formatted(start.getSequenceNr() + 1, status.getDeletedTo()));
    }
  }

  private SavedEntity inBackup(ToLongFunction<SavedEntity> number) {
    SavedEntity saved =
        Objects.requireNonNull(Objects.requireNonNull(backup).byId().get(stored.id()));
    if (number.applyAsLong(saved) == 0) {
      throw new Refusal("it is not in " + backupName() + ": choose a later backup");
    }
    return saved;
  }

  private String backupName() {
    Backup chosen = Objects.requireNonNull(backup).backup();
    return "backup " + chosen.id() + " of " + chosen.time();
  }

  private static CompletionStage<Outcome> unchanged(String why) {
    return completedStage(new Unchanged(why));
  }
}
