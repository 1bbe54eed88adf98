package io.troupe.sharding.history;

import io.troupe.sharding.history.Adversary.Trouble;
import io.troupe.testkit.multijvm.Disruption;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Counts the reads that a node would answer wrongly from its own memory: the node has hosted the
 * entity until a fault, and another node has changed the entity during the fault. A history without
 * such reads says little about stale answers.
 *
 * <p>The question counts, and not its answer, as a correct node leaves these reads to others.
 */
final class ReadsAfterTakeover {
  /** So long after a fault, a node may not know yet what it has missed. */
  private static final Duration AFTERWARDS = Duration.ofSeconds(1);

  private ReadsAfterTakeover() {}

  /**
   * Returns how many such reads the clients on the victims have begun, during a fault or just
   * afterwards. Kills do not count, as they leave no memory.
   *
   * @param notes in the order of time
   */
  static long count(List<Note> notes, List<Trouble> troubles) {
    return troubles.stream()
        .filter(trouble -> trouble.fault().kind() != Disruption.Kind.KILL)
        .mapToLong(trouble -> count(notes, trouble))
        .sum();
  }

  private static long count(List<Note> notes, Trouble trouble) {
    List<String> victims = trouble.fault().victims();
    Map<Long, String> entityOfProcess = new HashMap<>();
    Map<String, Boolean> wasOnVictim = new HashMap<>();
    Set<String> changedByOthers = new HashSet<>();
    long reads = 0;
    for (Note note : notes) {
      if (note.atNanos() - trouble.toNanos() >= AFTERWARDS.toNanos()) {
        break;
      }
      if (note.isInvocation()) {
        entityOfProcess.put(note.process(), note.entity());
        if (note.beginsRead()
            && victims.contains(note.client())
            && changedByOthers.contains(note.entity())) {
          reads++;
        }
        continue;
      }
      String entity = entityOfProcess.remove(note.process());
      boolean isFromVictim = victims.contains(note.answeredBy());
      if (note.atNanos() - trouble.fromNanos() < 0) {
        wasOnVictim.put(entity, isFromVictim);
      } else if (note.atNanos() - trouble.toNanos() < 0
          && note.isWrite()
          && !isFromVictim
          && wasOnVictim.getOrDefault(entity, false)) {
        changedByOthers.add(entity);
      }
    }
    return reads;
  }
}
