package io.troupe.simulator.raft;

import io.troupe.protocols.NodeId;
import io.troupe.simulator.group.SentMessage;

/** One event that may come next in an {@link Exploration}. */
sealed interface Choice {
  /** Returns where it happens. */
  NodeId node();

  /** Returns whether the node dies of the event, loses what it has not synced, and starts again. */
  boolean crash();

  /** A message in flight arrives. */
  record Deliver(NodeId from, NodeId node, SentMessage<Addressed> sent, boolean crash)
      implements Choice {
    @Override
    public String toString() {
      return from + " -> " + node + " " + sent.message().message() + end(this);
    }
  }

  /** The node has heard nothing for long enough to act. */
  record TimeOut(NodeId node, boolean crash) implements Choice {
    @Override
    public String toString() {
      return node + " times out" + end(this);
    }
  }

  /** A client proposes to the node, which leads. */
  record Propose(NodeId node, boolean crash) implements Choice {
    @Override
    public String toString() {
      return "a client proposes to " + node + end(this);
    }
  }

  private static String end(Choice choice) {
    return choice.crash() ? ", which dies before it has synced anything" : "";
  }
}
