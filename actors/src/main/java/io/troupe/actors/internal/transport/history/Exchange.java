package io.troupe.actors.internal.transport.history;

import io.troupe.actors.internal.wire.RunHistory;
import io.troupe.protocols.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/** The histories that one run of a peer has told this node. Belongs to {@link Histories}. */
public final class Exchange {
  final NodeId peer;
  final UUID directory;
  final long incarnation;
  final Map<UUID, RunHistory> told = new HashMap<>();

  /** The peer's edition up to which this node has all changes. */
  long heard;

  /** This node's edition up to which the peer has all changes, by its last envelope. */
  long confirmed;

  Exchange(NodeId peer, UUID directory, long incarnation) {
    this.peer = peer;
    this.directory = directory;
    this.incarnation = incarnation;
  }
}
