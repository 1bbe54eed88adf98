package io.troupe.protocols.paxos;

import io.troupe.protocols.NodeId;
import java.util.List;

/**
 * Quorums of rows and columns, in the former package.
 *
 * @deprecated Use {@link io.troupe.protocols.quorum.Grid}.
 */
@Deprecated
public record Grid(List<List<NodeId>> rows) implements QuorumSystem {
  public Grid {
    var checked = new io.troupe.protocols.quorum.Grid(rows);
    rows = checked.rows();
  }

  @Override
  public io.troupe.protocols.quorum.Grid toQuorums() {
    return new io.troupe.protocols.quorum.Grid(rows);
  }
}
