package io.troupe.protocols.quorum;

import io.troupe.protocols.NodeId;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * Any majority of the members is a quorum, in both phases. Two majorities always have a member in
 * common.
 *
 * @param members at least one, sorted, no duplicates
 */
public record Majority(List<NodeId> members) implements QuorumSystem {
  public Majority {
    members = sorted(members);
  }

  /**
   * Returns the members in order.
   *
   * @throws IllegalArgumentException if there are none, or one is named twice
   */
  static List<NodeId> sorted(Collection<NodeId> members) {
    SortedSet<NodeId> sorted = new TreeSet<>(members);
    if (sorted.isEmpty()) {
      throw new IllegalArgumentException("a group needs at least one voter");
    }
    if (sorted.size() != members.size()) {
      throw new IllegalArgumentException("duplicate voter in " + members);
    }
    return List.copyOf(sorted);
  }

  /** Returns the size of the smallest quorum. */
  public int size() {
    return members.size() / 2 + 1;
  }

  @Override
  public boolean isPhase1Quorum(Collection<NodeId> nodes) {
    int counted = 0;
    for (NodeId member : members) {
      if (nodes.contains(member)) {
        counted++;
      }
    }
    return counted >= size();
  }

  @Override
  public boolean isPhase2Quorum(Collection<NodeId> nodes) {
    return isPhase1Quorum(nodes);
  }

  /**
   * {@inheritDoc} It sorts the values instead of trying sets, since a leader calls it for each
   * acknowledgement.
   */
  @Override
  public long reachedByQuorum(ToLongFunction<NodeId> reached) {
    long[] values = new long[members.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = reached.applyAsLong(members.get(i));
    }
    Arrays.sort(values);
    return values[values.length - size()];
  }
}
