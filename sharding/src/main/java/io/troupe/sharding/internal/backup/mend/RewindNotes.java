package io.troupe.sharding.internal.backup.mend;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.troupe.sharding.internal.backup.mend.EntityPlan.Rewind;
import io.troupe.sharding.internal.backup.mend.StoredEntity.Waiting;
import io.troupe.sharding.internal.backup.saved.SavedEntity;
import io.troupe.sharding.internal.entity.once.DeclaredEffects;
import io.troupe.sharding.internal.proto.rows.NewSend;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.rows.TimerChange;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.Snapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * Names the sends, timers and calls that do not fit an entity's state after a rewind. The store
 * does not know which event has made them, so this node's release makes them again from the events.
 * One step follows the other, though on different threads.
 */
final class RewindNotes {
  /** Of each kind of note, and of the replays that begin after an unreadable event. */
  private static final int MAX_NOTES = 20;

  private static final int MAX_TIMERS = 1_000;
  private static final int MAX_WAITING_PAGES = 100;

  /** A longer history is not searched for timers that have fired since. */
  private static final long MAX_EARLIER_EVENTS = 100_000;

  /**
   * A send of a rewound event.
   *
   * @param place among the rewound sends to its receiver, from 1
   */
  private record Sent(long event, NewSend send, long place) {}

  private record Changed(long event, boolean isSet) {}

  private final TrialStates trials;
  private final StoredEntity stored;
  private final DeclaredEffects effects;
  private final String entityId;
  private final Rewind rewind;
  private final List<Sent> sends = new ArrayList<>();
  private final Map<String, Long> sendsByReceiver = new HashMap<>();
  private final Map<String, Changed> changedTimers = new LinkedHashMap<>();

  /** The timers that the events before the rewind have left waiting, with their due times. */
  private final Map<String, Long> earlierTimers = new LinkedHashMap<>();

  private final List<String> givenUp = new ArrayList<>();
  private final List<String> unknown = new ArrayList<>();
  private final RewoundCalls calls;
  private boolean hasMore;

  RewindNotes(TrialStates trials, DeclaredEffects effects, String entityId, Rewind rewind) {
    this.trials = trials;
    this.stored = trials.stored();
    this.effects = effects;
    this.entityId = entityId;
    this.rewind = rewind;
    this.calls = new RewoundCalls(trials.setup().payloads(), MAX_NOTES, rewind.to());
  }

  /**
   * Returns the notes, and then those about all that waits.
   *
   * @param state the snapshot of the mend, if the entity has events
   */
  CompletionStage<List<String>> read(Serialized state) {
    long first = Math.max(rewind.to(), stored.status().getDeletedTo());
    if (stored.newest() == 0) {
      unknown.add(
          "the outbox messages of its lost revisions cannot be named: those that have arrived"
              + " stay");
    } else if (first > rewind.to()) {
      unknown.add(
          "the outbox messages of the deleted events %d to %d cannot be named: those that have arrived stay"
              .formatted(rewind.to() + 1, first));
    }
    return replayEarlier()
        .thenCompose(done -> replayRewound(state, first))
        .thenCompose(done -> stored.waiting(trials.setup().steps(), MAX_WAITING_PAGES))
        .thenApplyAsync(this::notes, trials.setup().steps().io());
  }

  private CompletionStage<?> replayEarlier() {
    if (rewind.backedUp().isPresent()
        || rewind.to() >= stored.newest()
        || rewind.to() > MAX_EARLIER_EVENTS
        || stored.status().getDeletedTo() > 0) {
      return completedStage(true);
    }
    return trials
        .load(Snapshot.getDefaultInstance(), 0, rewind.to(), stored.mends())
        .thenCompose(entity ->
            trials.of(
                entity,
                new ReplayedEffects(
                    effects.handler(), entityId, entity, this::addEarlier, event -> {})));
  }

  private void addEarlier(Rows rows, long event) {
    for (TimerChange timer : rows.getTimersList()) {
      if (!timer.getGivesUp().isEmpty()) {
        continue;
      }
      earlierTimers.remove(timer.getName());
      calls.cancelEarlier(timer.getName());
      if (timer.hasCall()) {
        if (effects.outcomes().containsKey(timer.getCall().getKind())) {
          calls.addEarlier(event, timer);
        }
      } else if (timer.hasCommand() && earlierTimers.size() < MAX_TIMERS) {
        earlierTimers.put(timer.getName(), timer.getDue());
      }
    }
    earlierTimers.values().removeIf(due -> due < rows.getTime());
  }

  /** An event that cannot be read ends a replay, so another one begins after it. */
  private CompletionStage<Boolean> replayRewound(Serialized state, long after) {
    if (after >= stored.newest()) {
      return completedStage(true);
    } else if (unknown.size() >= MAX_NOTES) {
      hasMore = true;
      return completedStage(true);
    }
    Snapshot start =
        after == 0
            ? Snapshot.getDefaultInstance()
            : Snapshot.newBuilder().setSequenceNr(after).setState(state).build();
    return trials
        .load(start, after, stored.newest())
        .thenCompose(entity -> {
          ReplayedEffects replay =
              new ReplayedEffects(
                  effects.handler(), entityId, entity, this::addRewound, this::addUnknown);
          return trials
              .of(entity, replay)
              .thenCompose(end -> {
                if (!end.hasFailed()) {
                  return completedStage(true);
                }
                long unreadable = Math.max(after, replay.last()) + 1;
                addUnknown(unreadable);
                return replayRewound(state, unreadable);
              });
        });
  }

  private void addUnknown(long event) {
    if (hasRoom(unknown.size(), MAX_NOTES)) {
      unknown.add(
          "the outbox messages and timers of event %d cannot be named, as this release fails on it"
              .formatted(event));
    }
  }

  private void addRewound(Rows rows, long event) {
    for (NewSend send : rows.getSendsList()) {
      if (hasRoom(sends.size(), MAX_NOTES)) {
        sends.add(new Sent(event, send, sendsByReceiver.merge(send.getReceiver(), 1L, Long::sum)));
      } else {
        sendsByReceiver.computeIfPresent(send.getReceiver(), (receiver, count) -> count + 1);
      }
    }
    for (TimerChange timer : rows.getTimersList()) {
      if (timer.hasCall()) {
        calls.addRewound(event, timer);
      } else if (!timer.getGivesUp().isEmpty()) {
        if (hasRoom(givenUp.size(), MAX_NOTES)) {
          givenUp.add(
              "event %d has given up its call %s, and the repair does not make it again"
                  .formatted(event, timer.getName()));
        }
      } else if (changedTimers.containsKey(timer.getName())
          || hasRoom(changedTimers.size(), MAX_NOTES)) {
        changedTimers.put(timer.getName(), new Changed(event, timer.hasCommand()));
      }
    }
  }

  private boolean hasRoom(int size, int max) {
    hasMore |= size >= max;
    return size < max;
  }

  private List<String> notes(Waiting waiting) {
    List<String> notes = new ArrayList<>();
    if (waiting.isComplete()) {
      sends.forEach(sent -> notes.add(noteOf(sent, waiting)));
      notes.addAll(notesOfTimers(waiting));
      List<String> ofCalls = calls.notes(waiting.calls(), rewind.backedUp());
      hasMore |= ofCalls.size() > MAX_NOTES;
      ofCalls.stream().limit(MAX_NOTES).forEach(notes::add);
      notes.addAll(givenUp);
    } else {
      notes.add(
          "too many outbox messages and timers wait to tell which of them no longer fit its state");
    }
    notes.addAll(unknown);
    if (hasMore) {
      notes.add(
          "more of its outbox messages, timers or calls no longer fit its state than these notes"
              + " name");
    }
    notes.addAll(waiting.notes());
    return notes;
  }

  /** The sends to one receiver arrive in their order, so the last ones are those that wait. */
  private String noteOf(Sent sent, Waiting waiting) {
    String receiver = sent.send().getReceiver();
    long left = waiting.ids().stream().filter(it -> it.getReceiver().equals(receiver)).count();
    boolean hasArrived = sent.place() <= sendsByReceiver.getOrDefault(receiver, 0L) - left;
    return "event %d has sent to %s, and that outbox message %s: %s"
        .formatted(
            sent.event(),
            receiver,
            hasArrived ? "has arrived, unless it was dropped" : "still waits",
            sent.send().getCommand().getManifest());
  }

  private List<String> notesOfTimers(Waiting waiting) {
    Map<String, Long> now = new LinkedHashMap<>();
    waiting.ids().stream()
        .filter(it -> it.hasTimer() && !waiting.calls().containsKey(it.getNumber()))
        .forEach(timer -> now.put(timer.getTimer(), timer.getNumber()));
    Map<String, String> byName = new LinkedHashMap<>();
    changedTimers.forEach((name, change) ->
        byName.put(
            name,
            change.isSet()
                ? "event %d has set its timer %s, which %s"
                    .formatted(
                        change.event(), name, now.containsKey(name) ? "still waits" : "has fired")
                : "event %d has cancelled its timer %s, and the repair does not set it again"
                    .formatted(change.event(), name)));
    earlierTimers.keySet().stream()
        .filter(name -> !now.containsKey(name))
        .forEach(name ->
            byName.putIfAbsent(
                name,
                "its timer %s was due after event %d, and has fired: the repair does not set it again"
                    .formatted(name, rewind.to())));
    rewind.backedUp().ifPresent(entity -> compareTimers(entity, now, byName));
    hasMore |= byName.size() > MAX_NOTES;
    return byName.values().stream().limit(MAX_NOTES).toList();
  }

  private static void compareTimers(
      SavedEntity backedUp, Map<String, Long> now, Map<String, String> byName) {
    Map<String, Long> younger = new LinkedHashMap<>(now);
    backedUp.forEachDelivery(timer -> {
      String name = timer.getId().getTimer();
      younger.remove(name, timer.getId().getNumber());
      if (!timer.hasCall() && !now.containsKey(name)) {
        byName.putIfAbsent(
            name,
            "its timer %s has fired or was cancelled since the backup: the repair does not set it again"
                .formatted(name));
      }
    });
    younger
        .keySet()
        .forEach(name ->
            byName.putIfAbsent(
                name, "its timer %s was set after the backup, and still waits".formatted(name)));
  }
}
