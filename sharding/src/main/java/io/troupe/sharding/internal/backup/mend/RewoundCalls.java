package io.troupe.sharding.internal.backup.mend;

import io.troupe.sharding.internal.backup.saved.SavedEntity;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.TimerChange;
import io.troupe.sharding.internal.shard.machine.rows.CallRows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Names the calls that do not fit an entity's state after a rewind. A replay gives a call another
 * key, so a call without a name of its own is recognised by its kind and its request.
 */
final class RewoundCalls {
  private record Made(long event, TimerChange call, boolean isRewound) {}

  private final PayloadCodec payloads;
  private final int maxNotes;
  private final long lastKept;
  private final List<Made> made = new ArrayList<>();

  RewoundCalls(PayloadCodec payloads, int maxNotes, long lastKept) {
    this.lastKept = lastKept;
    this.payloads = payloads;
    this.maxNotes = maxNotes;
  }

  /**
   * Takes a call of an event that stays, and whose outcome the entity awaits. No event says that it
   * is an outcome, so the latest such calls are all named.
   */
  void addEarlier(long event, TimerChange call) {
    if (made.size() >= maxNotes / 2 && made.getFirst().event() < lastKept) {
      made.remove(0);
    }
    add(new Made(event, call, false));
  }

  /** An event that stays has cancelled or replaced what has this name. */
  void cancelEarlier(String name) {
    made.removeIf(it -> it.call().getName().equals(name));
  }

  /** Takes a call of a rewound event, after all earlier ones. */
  void addRewound(long event, TimerChange call) {
    add(new Made(event, call, true));
  }

  private void add(Made call) {
    if (made.size() <= maxNotes) {
      made.add(call);
    }
  }

  /**
   * Returns the notes; more than the most that are wanted if some are left out.
   *
   * @param waiting the entity's calls, by their numbers
   */
  List<String> notes(Map<Long, Delivery> waiting, Optional<SavedEntity> backedUp) {
    Map<Long, Delivery> unnamed = new TreeMap<>(Comparator.reverseOrder());
    unnamed.putAll(waiting);
    List<String> notes = new ArrayList<>();
    for (int i = made.size() - 1; i >= 0; i--) { // of equal calls, the later ones still wait
      noteOf(made.get(i), unnamed).ifPresent(note -> notes.add(0, note));
    }
    backedUp.ifPresent(entity -> compare(entity, waiting, unnamed, notes));
    return notes;
  }

  /** Takes the call that the note names out of those that no note names. */
  private Optional<String> noteOf(Made it, Map<Long, Delivery> unnamed) {
    String kind = it.call().getCall().getKind();
    List<Delivery> ofKind =
        unnamed.values().stream().filter(call -> call.getCall().getKind().equals(kind)).toList();
    Optional<Long> number =
        ofKind.stream()
            .filter(call -> isSame(it.call(), call))
            .map(call -> call.getId().getNumber())
            .findFirst();
    number.ifPresent(unnamed::remove);
    if (number.isPresent() && !it.isRewound()) {
      return Optional.empty();
    }
    String ended =
        (it.isRewound()
                ? "has been made, and may have taken effect"
                : "has ended, and its outcome does not come again"
                    + (it.event() < lastKept
                        ? " (the state lacks the outcome if that came after event %d)"
                            .formatted(lastKept)
                        : ""))
            + (ofKind.isEmpty() ? "" : ", unless it is among the calls that still wait");
    return Optional.of(
        "event %d has the call %s, which %s: %s"
            .formatted(
                it.event(),
                kind,
                number.map(n -> "still waits, with the number " + n).orElse(ended),
                it.call().getCommand().getManifest()));
  }

  private boolean isSame(TimerChange replayed, Delivery waiting) {
    if (!CallRows.isOpen(waiting)) {
      return false;
    }
    try {
      return (replayed.getName().equals(replayed.getCall().getKey())
              || replayed.getName().equals(waiting.getId().getTimer()))
          && ReplayedEffects.asText(payloads.deserialize(waiting.getCommand()))
              .equals(replayed.getCommand());
    } catch (Exception unreadable) { // Scala code throws checked exceptions, too
      return false;
    }
  }

  private static void compare(
      SavedEntity backedUp,
      Map<Long, Delivery> waiting,
      Map<Long, Delivery> unnamed,
      List<String> notes) {
    backedUp.forEachDelivery(call -> {
      unnamed.remove(call.getId().getNumber());
      if (call.hasCall() && !waiting.containsKey(call.getId().getNumber())) {
        notes.add(
            "its call %s has ended since the backup, and its outcome does not come again"
                .formatted(call.getCall().getKind()));
      }
    });
    unnamed.forEach((number, call) ->
        notes.add(
            "its call %s is younger than the backup, and still waits, with the number %d"
                .formatted(call.getCall().getKind(), number)));
  }
}
