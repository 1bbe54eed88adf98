package io.troupe.sharding.internal.cluster.fitness;

import io.troupe.protocols.NodeId;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The last note of each reachable node of the store, and how fresh it is. Not thread-safe. */
final class PeerNotes {
  private final Map<NodeId, FitnessNote> notes = new HashMap<>();

  /** The time of the last question that each node has answered. */
  private final Map<NodeId, Long> askedNanos = new HashMap<>();

  private Set<NodeId> peers = Set.of();

  /** Keeps the notes of only these nodes from now on. */
  void keep(Set<NodeId> now) {
    peers = now;
    notes.keySet().retainAll(now);
    askedNanos.keySet().retainAll(now);
  }

  void add(FitnessNote note) {
    if (peers.contains(note.sender())) {
      notes.put(note.sender(), note);
      if (!note.isQuestion()) {
        askedNanos.put(note.sender(), note.askedNanos());
      }
    }
  }

  Collection<FitnessNote> all() {
    return notes.values();
  }

  Optional<FitnessNote> of(NodeId node) {
    return Optional.ofNullable(notes.get(node));
  }

  /**
   * Returns whether a node has answered a question of that time or later. The time of the answer
   * would prove nothing, as an answer may wait for a paused receiver.
   */
  boolean hasAnsweredSince(NodeId node, long nanos) {
    Long asked = askedNanos.get(node);
    return asked != null && asked - nanos >= 0;
  }
}
