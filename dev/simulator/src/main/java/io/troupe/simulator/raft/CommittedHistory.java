package io.troupe.simulator.raft;

import io.troupe.protocols.Frame;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.raft.Members;
import io.troupe.simulator.InvariantViolation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Holds everything that any leader of the group ever committed. It only grows. */
final class CommittedHistory {
  /**
   * @param inTerm the term of the leader that has committed the entries
   */
  private record Committed(LogPosition last, long chain, long inTerm) {}

  private final Map<Long, Committed> byIndex = new HashMap<>();
  private final Set<Long> proposals = new HashSet<>();
  private final TreeMap<Long, Members> members = new TreeMap<>();
  private LogPosition end = LogPosition.ORIGIN;

  CommittedHistory() {
    byIndex.put(0L, new Committed(LogPosition.ORIGIN, 0, 0));
  }

  /** Returns the last committed position. */
  LogPosition end() {
    return end;
  }

  /** Returns the hash of the committed log up to {@code position}, if it was committed. */
  Optional<Long> chainAt(LogPosition position) {
    return Optional.ofNullable(byIndex.get(position.index()))
        .filter(committed -> committed.last.equals(position))
        .map(Committed::chain);
  }

  boolean contains(ObservedLog.Link link) {
    return wasCommittedBy(Long.MAX_VALUE, link);
  }

  /** Returns whether a leader of {@code term} or an earlier term has committed {@code link}. */
  boolean wasCommittedBy(long term, ObservedLog.Link link) {
    Committed committed = byIndex.get(link.last().index());
    return committed != null && committed.chain == link.chain() && committed.inTerm <= term;
  }

  boolean containsProposal(long id) {
    return proposals.contains(id);
  }

  /** Returns the members as of {@code index}, if an entry up to there names them. */
  Optional<Members> membersAt(long index) {
    return Optional.ofNullable(members.floorEntry(index)).map(Map.Entry::getValue);
  }

  /** A leader committed {@code link}. */
  void commit(ObservedLog.Link link, ObservedNode leader) {
    if (link.frame().firstIndex() <= end.index()) {
      if (!contains(link)) {
        throw new InvariantViolation(
            "I5", leader.id + " committed " + link.frame() + " where something else was committed");
      }
      return;
    }
    byIndex.put(link.last().index(), new Committed(link.last(), link.chain(), leader.term));
    end = link.last();
    if (link.frame().kind() == Frame.Kind.MEMBERS) {
      members.put(end.index(), Members.decode(link.frame().commands()));
      return;
    }
    if (link.frame().commands().size() > 0) {
      proposals.add(ListMachine.proposalOf(link.frame()));
    }
  }
}
