package io.troupe.sharding.internal.backup.rehearsal;

import static io.troupe.sharding.internal.backup.saved.UnreadableObjectException.reading;

import io.troupe.persistence.Printable;
import io.troupe.sharding.View;
import io.troupe.sharding.internal.backup.rehearsal.RehearsalReport.Kind;
import io.troupe.sharding.internal.backup.rehearsal.Release.Code;
import io.troupe.sharding.internal.backup.saved.SavedEntity;
import io.troupe.sharding.internal.backup.saved.SavedRecoveries;
import io.troupe.sharding.internal.backup.saved.UnreadableObjectException;
import io.troupe.sharding.internal.base.pekko.TrialRecovery;
import io.troupe.sharding.internal.base.pekko.TrialRecovery.Recovered;
import io.troupe.sharding.internal.entity.once.DeclaredEffects;
import io.troupe.sharding.internal.entity.views.TypeViews;
import io.troupe.sharding.internal.entity.views.ViewNames;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.plugins.journal.EventCodec;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.node.plugins.journal.Results;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.views.KeyedValue;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Recovers a few entities at a time, checks their states, and makes their rows in views. Blocks.
 * Not thread-safe.
 */
final class EntityChecks {
  private static final int IDS_AT_ONCE = 32;

  /** The most stored bytes that are recovered at once. A larger entity is recovered alone. */
  private static final int BYTES_AT_ONCE = 8 << 20;

  /**
   * @param replay up to the entity's snapshot; begins when the recovery has succeeded
   */
  private record Trial(
      SavedEntity entity,
      Code code,
      CompletableFuture<Recovered> recovery,
      Optional<CompletableFuture<Recovered>> replay) {}

  private final ActorSystem<?> system;
  private final Findings findings;
  private final StateChecks states;
  private final PayloadCodec payloads;
  private final EventCodec events;
  private final Queue<Trial> running = new ArrayDeque<>();
  private long runningBytes;
  private long tried;

  EntityChecks(ActorSystem<?> system, Findings findings, StateChecks states) {
    this.system = system;
    this.findings = findings;
    this.states = states;
    this.payloads = new PayloadCodec(system.classicSystem());
    this.events = new EventCodec(system.classicSystem());
  }

  /**
   * Begins a recovery, when there is room for it.
   *
   * @param replays whether the events before the snapshot are replayed, too
   */
  void begin(SavedEntity entity, String entityId, Code code, boolean replays) {
    while (running.size() == IDS_AT_ONCE
        || (!running.isEmpty() && runningBytes + entity.bytes() > BYTES_AT_ONCE)) {
      endOldest();
    }
    SavedRecoveries recoveries = SavedRecoveries.get(system);
    Supplier<Behavior<?>> behavior = () -> code.behavior().apply(system, entityId);
    CompletableFuture<Recovered> recovery = recoveries.recover(entity, behavior);
    Optional<SavedEntity> earlier = replays ? entity.beforeSnapshot() : Optional.empty();
    running.add(
        new Trial(
            entity,
            code,
            recovery,
            earlier.map(it -> recovery.thenCompose(ended -> recoveries.recover(it, behavior)))));
    runningBytes += entity.bytes();
    tried++;
  }

  /** Reads the events for which the newest snapshot stands. */
  void readOldEvents(SavedEntity entity) {
    long last = 0;
    while (last < entity.snapshotNumber()) {
      List<EventRecord> page = entity.eventsAfter(last);
      if (page.isEmpty()) {
        return;
      }
      for (EventRecord event : page) {
        last = event.getEvent().getSequenceNr();
        if (last > entity.snapshotNumber()) {
          return;
        }
        try {
          reading(
              "event " + last,
              event.getEvent().getEvent(),
              () -> events.decode(entity.id(), event));
        } catch (UnreadableObjectException e) {
          findings.add(Kind.OLD_EVENT, entity.id(), "", e);
        }
      }
    }
  }

  /** Waits for all recoveries, and returns how many there were. */
  long end() {
    while (!running.isEmpty()) {
      endOldest();
    }
    return tried;
  }

  private void endOldest() {
    Trial trial = running.remove();
    SavedEntity entity = trial.entity();
    runningBytes -= entity.bytes();
    Optional<Throwable> failure = awaitEnd(entity, trial.recovery());
    trial.replay().ifPresent(replay -> awaitEnd(entity, replay));
    if (failure.isPresent()) {
      findings.add(Kind.RECOVERY, entity.id(), "", Results.causeOf(failure.get()));
      return;
    }
    Recovered recovered = trial.recovery().join();
    if (recovered.number() == 0 && (entity.highest() > 0 || entity.state().hasState())) {
      findings.add(
          Kind.RECOVERY,
          entity.id(),
          entity.state().hasState()
              ? "it would begin empty: it has a durable state, and its behavior reads events"
              : "it would begin empty: it has events, and its behavior reads a durable state");
    } else {
      trial.code().effects().ifPresent(effects -> checkEffects(trial, effects, recovered));
      states.checkWriting(entity.id(), recovered);
      trial
          .replay()
          .filter(it -> recovered.storage().orElseThrow().readsNewest())
          .ifPresent(replay -> states.checkReplay(entity, replay));
    }
  }

  /** Returns the failure of a recovery. */
  private static Optional<Throwable> awaitEnd(
      SavedEntity entity, CompletableFuture<Recovered> recovery) {
    return Blocking.await(
        recovery.handle((end, thrown) -> Optional.ofNullable(thrown)),
        TrialRecovery.MAX_TIME.plusMinutes(1), // its own timeout needs a free thread
        "the release's code occupies all threads, so "
            + Printable.of(entity.id())
            + " does not recover: look for a loop or a blocking call");
  }

  private void checkEffects(Trial trial, DeclaredEffects effects, Recovered recovered) {
    String id = trial.entity().id();
    boolean isEventSourced = recovered.storage().orElseThrow().plugins().containsKey("journal");
    effects
        .unfitness(id.substring(effects.typeKey().name().length() + 1), isEventSourced)
        .ifPresentOrElse(
            why ->
                findings.add(
                    effects.hasOnlyViews() ? Kind.VIEW : Kind.RECOVERY,
                    id,
                    "it cannot have DurableEffects: ",
                    new IllegalArgumentException(why)),
            () -> makeRows(trial, effects, recovered));
  }

  private void makeRows(Trial trial, DeclaredEffects effects, Recovered recovered) {
    TypeViews views =
        new TypeViews(
            effects.typeKey().name(),
            effects.views(),
            effects.digests(),
            effects.rows(),
            payloads::serialize);
    for (View<?> view : effects.views()) {
      try {
        for (KeyedValue row : views.encode(view, recovered.state()).getRowsList()) {
          reading("the value of a row", row.getValue(), () -> payloads.deserialize(row.getValue()));
        }
      } catch (Throwable e) { // also Scala's ???, and a class that cannot be loaded
        findings.add(Kind.VIEW, trial.entity().id(), "in the view " + ViewNames.of(view) + ", ", e);
      }
    }
  }
}
