package io.troupe.simulator.actors;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * The snapshots of one persistence id as its writers know them, by sequence number. Checks that a
 * recovery gets the newest one that was acknowledged (I32), and none that was deleted (I33).
 */
final class SnapshotHistory {
  private final String name;
  private final BiConsumer<String, String> fail;

  /** The unacknowledged saves of each snapshot, which may take effect at any time. */
  private final Map<Long, Integer> unanswered = new HashMap<>();

  private final TreeSet<Long> kept = new TreeSet<>();
  private final Set<Long> deleted = new HashSet<>();

  SnapshotHistory(String name, BiConsumer<String, String> fail) {
    this.name = name;
    this.fail = fail;
  }

  void saving(long sequenceNr) {
    unanswered.merge(sequenceNr, 1, Integer::sum);
    deleted.remove(sequenceNr);
  }

  void saved(long sequenceNr) {
    unanswered.merge(sequenceNr, -1, Integer::sum);
    kept.add(sequenceNr);
  }

  void deleting(long toSequenceNr) {
    kept.headSet(toSequenceNr, true).clear();
  }

  void deleted(long toSequenceNr) {
    unanswered.forEach((sequenceNr, saves) -> {
      if (sequenceNr <= toSequenceNr && saves == 0) {
        deleted.add(sequenceNr);
      }
    });
  }

  /** A recovery has got the snapshot with this sequence number; 0 for none. */
  void offered(long sequenceNr) {
    if (!kept.isEmpty() && sequenceNr < kept.last()) {
      fail.accept("I32", name + " gets snapshot " + sequenceNr + " instead of " + kept.last());
    } else if (deleted.contains(sequenceNr)) {
      fail.accept("I33", name + " gets snapshot " + sequenceNr + ", which was deleted");
    } else if (sequenceNr > 0 && !unanswered.containsKey(sequenceNr)) {
      fail.accept("I33", name + " gets snapshot " + sequenceNr + ", which nobody saved");
    }
  }
}
