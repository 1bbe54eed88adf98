package io.troupe.protocols.paxos.register;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.AcceptorState;
import io.troupe.protocols.paxos.Joining;
import io.troupe.protocols.paxos.LastAccepted;
import io.troupe.protocols.paxos.Proposal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Collects what other acceptors hold, for one that has lost its memory, and then writes it down in
 * parts: it may be as much as an acceptor may hold. Not thread-safe.
 */
final class TakeOver {
  private static final int PART_EVENTS = 1_000;
  private static final int PART_BYTES = 256 << 10;

  private final SortedMap<RegisterKey, Proposal<RegisterState>> latest = new TreeMap<>();
  private final Map<NodeId, RegisterKey> reached = new HashMap<>();
  private final ArrayDeque<RegisterEvent> rest = new ArrayDeque<>();

  /** Returns the last key that {@code from} has told. */
  Optional<RegisterKey> reached(NodeId from) {
    return Optional.ofNullable(reached.get(from));
  }

  /** Takes the next part from a node; returns whether it was. */
  boolean add(NodeId from, Holdings part) {
    boolean isNext = part.after().equals(reached(from));
    if (isNext) {
      for (Holdings.Accepted each : part.accepted()) {
        latest.merge(each.key(), each.proposal(), TakeOver::later);
        reached.put(from, each.key());
      }
    }
    return isNext;
  }

  private static Proposal<RegisterState> later(
      Proposal<RegisterState> one, Proposal<RegisterState> other) {
    return one.ballot().isAtLeast(other.ballot()) ? one : other;
  }

  /**
   * Nothing more is collected: plans what makes {@code memory} hold it, and nothing else. The
   * promise comes first: of what was accepted below it, nothing is certain any more.
   */
  void complete(RegisterMemory memory, Joining joining) {
    memory.keys().forEach(key -> rest.add(new RegisterEvent.Erased(key)));
    rest.add(new RegisterEvent.StandingChanged(joining.standing(), joining.ballot()));
    latest.forEach((key, proposal) -> {
      AcceptorState<RegisterState> state = joining.takenOver(proposal);
      LastAccepted<RegisterState> last = state.lastAccepted();
      last.proposal()
          .ifPresent(it -> rest.add(new RegisterEvent.Accepted(key, it, state.promised())));
    });
    latest.clear();
  }

  /** Returns the events to write next; none if all were. */
  List<RegisterEvent> next() {
    List<RegisterEvent> part = new ArrayList<>();
    long bytes = 0;
    while (!rest.isEmpty() && part.size() < PART_EVENTS && bytes < PART_BYTES) {
      RegisterEvent event = rest.remove();
      part.add(event);
      bytes += event instanceof RegisterEvent.Accepted it ? it.proposal().value().sizeBytes() : 0;
    }
    return part;
  }

  /** Returns whether everything was collected, and is being written. */
  boolean isComplete() {
    return latest.isEmpty() && !rest.isEmpty();
  }
}
