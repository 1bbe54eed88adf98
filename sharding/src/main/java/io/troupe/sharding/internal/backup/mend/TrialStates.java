package io.troupe.sharding.internal.backup.mend;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.troupe.actors.spi.Stages;
import io.troupe.persistence.ScratchFile;
import io.troupe.sharding.internal.backup.saved.SavedEntity;
import io.troupe.sharding.internal.backup.saved.SavedRecoveries;
import io.troupe.sharding.internal.base.StateText;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.base.pekko.TrialRecovery;
import io.troupe.sharding.internal.base.pekko.TrialRecovery.Recovered;
import io.troupe.sharding.internal.base.pekko.TrialRecovery.Storage;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.node.plugins.DerivedPlugins;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.DurableState;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.SavedSnapshot;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.jspecify.annotations.Nullable;

/**
 * Computes the states that one entity would recover from chosen records, one after the other. The
 * results complete where users' code may run.
 *
 * @param behavior empty for a classic actor, whose snapshot is shown in place of its state
 */
record TrialStates(Setup setup, StoredEntity stored, Optional<Supplier<Behavior<?>>> behavior) {
  /**
   * The parts that all entities of a job share.
   *
   * @param overflow takes the records of large entities
   */
  record Setup(
      ActorSystem<?> system,
      Steps steps,
      Executor usersCode,
      PayloadCodec payloads,
      ScratchFile overflow) {}

  /**
   * The end of a trial.
   *
   * @param text the state, or why there is none
   */
  record State(String text, boolean hasFailed, @Nullable Recovered recovered) {
    State orRefuse() {
      if (hasFailed) {
        throw new Refusal("with this repair it " + StateText.shortened(text, ""));
      }
      return this;
    }
  }

  /**
   * Returns whether the entity has a durable state. Refuses a behavior that a mend would not reach.
   *
   * @param needsSnapshots whether to refuse a behavior that ignores snapshots
   */
  CompletionStage<Boolean> isDurable(boolean needsSnapshots) {
    if (behavior.isEmpty()) {
      return completedStage(false);
    }
    return of(empty())
        .thenApply(state -> {
          Storage storage =
              Objects.requireNonNull(state.orRefuse().recovered()).storage().orElseThrow();
          storage.plugins().forEach(this::requireReplicated);
          if (needsSnapshots && !storage.readsNewest()) {
            throw new Refusal(
                "its behavior ignores some or all snapshots: deploy it with Pekko's default"
                    + " recovery");
          }
          return storage.plugins().containsKey("state");
        });
  }

  private void requireReplicated(String kind, TrialRecovery.Plugin plugin) {
    Optional<String> other =
        DerivedPlugins.otherThanReplicated(setup.system().settings().config(), kind, plugin);
    if (other.isPresent()) {
      throw new Refusal(
          "its behavior uses the %s plugin '%s', which a repair does not reach: use that of troupe.sharding"
              .formatted(kind, other.get()));
    }
  }

  /**
   * Returns the state from a snapshot and the stored events up to a number. A behavior that passes
   * over the snapshot gets the events before it, too.
   *
   * @param snapshot the default instance for none
   */
  CompletionStage<State> of(Snapshot snapshot, long to) {
    if (behavior.isEmpty()) {
      return CompletableFuture.supplyAsync(
          () -> new State(describe(snapshot, to), false, null), setup.usersCode());
    }
    return load(snapshot, snapshot.getSequenceNr(), to)
        .thenCompose(this::of)
        .thenCompose(state ->
            state.hasFailed() && snapshot.hasState() && snapshot.getMendedAt() == 0
                ? reads(snapshot)
                    .thenCompose(isRead ->
                        isRead
                            ? completedStage(state)
                            : load(snapshot, 0, to).thenCompose(this::of))
                : completedStage(state));
  }

  /** Returns the state that the entity recovers without a mend. */
  CompletionStage<State> present() {
    return stored.highest() > 0
        ? of(stored.newestSnapshot(), stored.newest())
        : of(stored.status().getState());
  }

  /**
   * Returns the newest snapshot up to an event and a time in which no event counts that is taken
   * back, if it is readable.
   */
  CompletionStage<Snapshot> startOfReplay(long upTo, long maxMillis, MendList list) {
    return stored
        .snapshot(upTo, maxMillis)
        .thenCompose(start ->
            list.firstMissingIn(MendList.of(start), start.getSequenceNr())
                .map(missing -> startOfReplay(missing.getTo(), maxMillis, list))
                .orElseGet(() ->
                    reads(start)
                        .thenApply(isRead -> isRead ? start : Snapshot.getDefaultInstance())));
  }

  /** Returns whether the behavior takes its state from a snapshot. */
  CompletionStage<Boolean> reads(Snapshot snapshot) {
    return behavior.isEmpty() || !snapshot.hasState()
        ? completedStage(true)
        : load(snapshot, 0, 0).thenCompose(this::of).thenApply(state -> !state.hasFailed());
  }

  /** Returns an entity with a snapshot, if that has a state, and the stored events of a range. */
  CompletionStage<SavedEntity> load(Snapshot snapshot, long after, long to) {
    return load(snapshot, after, to, MendList.NONE);
  }

  /** Does the same without the events that mends have taken back, which may be unreadable. */
  CompletionStage<SavedEntity> load(Snapshot snapshot, long after, long to, MendList mends) {
    SavedEntity entity = empty();
    AtomicLong loaded = new AtomicLong(after);
    // Without the highest number, a behavior that passes over the snapshot would seem to be empty.
    History.Builder highest = History.newBuilder().setHighest(snapshot.getSequenceNr());
    SavedSnapshot.Builder saved = SavedSnapshot.newBuilder().setSnapshot(snapshot);
    CompletionStage<Boolean> begun =
        snapshot.hasState()
            ? add(entity, BackupRecord.newBuilder().setSnapshot(saved))
                .thenCompose(added -> add(entity, BackupRecord.newBuilder().setHistory(highest)))
            : completedStage(true);
    return begun
        .thenCompose(added -> setup.steps().repeat(() -> addEvents(entity, loaded, to, mends)))
        .thenApply(all -> entity);
  }

  private CompletionStage<Boolean> addEvents(
      SavedEntity entity, AtomicLong loaded, long to, MendList mends) {
    return loaded.get() >= to
        ? completedStage(false)
        : stored
            .events(loaded.get(), to)
            .thenCompose(page -> {
              loaded.set(page.getHighest());
              return page.getEventsCount() == 0
                  ? completedStage(false)
                  : add(entity, BackupRecord.newBuilder().setHistory(counted(page, mends)));
            });
  }

  /** An event that names a missing one before it would pass for the end of deleted events. */
  private static History.Builder counted(History page, MendList mends) {
    History.Builder counted = History.newBuilder();
    for (EventRecord event : page.getEventsList()) {
      long number = event.getEvent().getSequenceNr();
      if (mends.lastCounted(number) == number) {
        boolean followsMend = mends.lastCounted(event.getPrevious()) < event.getPrevious();
        counted
            .setHighest(number)
            .addEvents(followsMend ? event.toBuilder().clearPrevious().build() : event);
      }
    }
    return counted;
  }

  CompletionStage<State> of(StateRecord state) {
    SavedEntity entity = empty();
    return add(
            entity, BackupRecord.newBuilder().setState(DurableState.newBuilder().setState(state)))
        .thenCompose(added -> of(entity));
  }

  CompletionStage<State> of(SavedEntity entity) {
    return of(entity, TrialRecovery.UNWATCHED);
  }

  CompletionStage<State> of(SavedEntity entity, TrialRecovery.EventWatch watch) {
    return SavedRecoveries.get(setup.system())
        .recover(entity, behavior.orElseThrow(), watch)
        .handleAsync(
            (recovered, failure) ->
                failure == null
                    ? new State(StateText.of(recovered.state()), false, recovered)
                    : new State("cannot recover: " + Stages.causeOf(failure), true, null),
            setup.usersCode());
  }

  private SavedEntity empty() {
    return new SavedEntity(stored.id(), setup.overflow());
  }

  private CompletionStage<Boolean> add(SavedEntity entity, BackupRecord.Builder record) {
    return setup
        .steps()
        .blocking(() -> {
          synchronized (setup.overflow()) {
            entity.apply(record.build());
          }
          return true;
        });
  }

  private String describe(Snapshot snapshot, long to) {
    if (!snapshot.hasState()) {
      return "the events 1 to " + to;
    }
    String text;
    try {
      text = StateText.of(setup.payloads().deserialize(snapshot.getState()));
    } catch (Exception | LinkageError e) {
      text = "not readable, " + e;
    }
    return "the events up to %d, after the snapshot at %d: %s"
        .formatted(to, snapshot.getSequenceNr(), text);
  }

  /** Returns a state as its entity would save it. Runs users' code. */
  Serialized asSnapshot(State state) {
    Recovered recovered = Objects.requireNonNull(state.orRefuse().recovered());
    Object value = recovered.state();
    if (value == null) {
      throw new Refusal("that state is null, which no snapshot can hold: choose a later state");
    }
    try {
      return setup
          .payloads()
          .serialize(recovered.storage().orElseThrow().toSnapshot().apply(value));
    } catch (Exception | LinkageError e) {
      throw new Refusal(
          "its state cannot be saved as a snapshot (%s): give %s a serializer"
              .formatted(e, value.getClass().getName()));
    }
  }

  /** Goes by the snapshots, as a user's {@code equals} may leave fields out. Runs users' code. */
  boolean areSame(State one, State other) {
    try {
      return one.recovered() != null
          && other.recovered() != null
          && asSnapshot(one).equals(asSnapshot(other));
    } catch (Refusal noSnapshot) {
      return false;
    }
  }
}
