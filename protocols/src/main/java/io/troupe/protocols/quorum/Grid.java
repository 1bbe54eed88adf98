package io.troupe.protocols.quorum;

import io.troupe.protocols.NodeId;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Nodes in rows and columns (FPaxos §5.2): any whole row is a quorum of phase 1, any whole column
 * is one of phase 2. A row and a column always cross. Both are small, but a grid survives fewer
 * failures than a majority: one failure in every row, and nobody can finish phase 1.
 *
 * @param rows at least one, all equally long, every node in one place only
 */
public record Grid(List<List<NodeId>> rows) implements QuorumSystem {
  public Grid(List<List<NodeId>> rows) {
    this.rows = rows.stream().map(List::copyOf).toList();
    if (rows.isEmpty() || rows.getFirst().isEmpty()) {
      throw new IllegalArgumentException("a grid needs at least one acceptor");
    }
    Set<NodeId> all = new HashSet<>();
    for (List<NodeId> row : rows) {
      if (row.size() != rows.getFirst().size()) {
        throw new IllegalArgumentException("the rows of a grid must be equally long: " + rows);
      }
      for (NodeId node : row) {
        if (!all.add(node)) {
          throw new IllegalArgumentException(node + " is in the grid twice: " + rows);
        }
      }
    }
  }

  @Override
  public List<NodeId> members() {
    return rows.stream().flatMap(List::stream).toList();
  }

  @Override
  public boolean isPhase1Quorum(Collection<NodeId> nodes) {
    return rows.stream().anyMatch(nodes::containsAll);
  }

  @Override
  public boolean isPhase2Quorum(Collection<NodeId> nodes) {
    for (int column = 0; column < rows.getFirst().size(); column++) {
      int place = column;
      if (rows.stream().allMatch(row -> nodes.contains(row.get(place)))) {
        return true;
      }
    }
    return false;
  }
}
