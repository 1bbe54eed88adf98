package io.troupe.sharding.ring;

import io.troupe.actors.MembersChangeException;
import io.troupe.protocols.NodeId;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Drains and admits nodes. Thread-safe. */
public final class RingNode {
  private final Function<NodeId, CompletionStage<Placement>> drain;
  private final Function<NodeId, CompletionStage<Placement>> admit;

  /** Called by Troupe only. */
  public RingNode(
      Function<NodeId, CompletionStage<Placement>> drain,
      Function<NodeId, CompletionStage<Placement>> admit) {
    this.drain = drain;
    this.admit = admit;
  }

  /**
   * Moves all shards of a node to the others. It takes none again until it is {@linkplain #admit
   * admitted}.
   *
   * @return completes when that is decided, not when it is done; fails with {@link
   *     MembersChangeException.Refused} if nothing is changed, and with {@link
   *     MembersChangeException.Unknown} if this node cannot tell
   */
  public CompletionStage<Placement> drain(NodeId node) {
    return drain.apply(node);
  }

  /**
   * Lets a drained node take its share of the shards again.
   *
   * @return completes when that is decided; fails as {@link #drain} does
   */
  public CompletionStage<Placement> admit(NodeId node) {
    return admit.apply(node);
  }
}
