package io.troupe.simulator.actors.evidence;

import io.troupe.protocols.Frame;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The members of one group: those that are committed, and those that may follow them. */
final class Memberships {
  private record Entry(long index, Members members) {}

  private final List<Members> committed = new ArrayList<>();
  private final List<Entry> inUse = new ArrayList<>();
  private long committedIndex;

  void appended(Frame frame) {
    if (frame.kind() == Frame.Kind.MEMBERS && frame.firstIndex() > committedIndex) {
      inUse.add(new Entry(frame.firstIndex(), Members.decode(frame.commands())));
    }
  }

  /** Takes each committed frame once. */
  void committed(Frame frame) {
    if (frame.kind() == Frame.Kind.MEMBERS) {
      committedIndex = frame.firstIndex();
      committed.add(Members.decode(frame.commands()));
      inUse.removeIf(it -> it.index() <= committedIndex);
      inUse.add(new Entry(committedIndex, committed.get(committed.size() - 1)));
    }
  }

  /** Returns whether these nodes are a quorum of any members that a leader may have. */
  boolean isQuorum(Collection<NodeId> nodes) {
    return inUse.stream().anyMatch(it -> it.members().quorums().isPhase2Quorum(nodes));
  }

  /** Returns the members that were committed so far, oldest first. */
  List<Members> history() {
    return committed;
  }

  Optional<Members> latest() {
    return committed.isEmpty()
        ? Optional.empty()
        : Optional.of(committed.get(committed.size() - 1));
  }
}
