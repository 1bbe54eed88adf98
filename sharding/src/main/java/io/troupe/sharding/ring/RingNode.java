package io.troupe.sharding.ring;

import io.troupe.actors.MembersChangeException;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ShardingAdmin;
import java.util.concurrent.CompletionStage;

/**
 * Drains and admits nodes. Thread-safe.
 *
 * @deprecated use {@link ShardingAdmin}
 */
@Deprecated
public final class RingNode {
  private final ShardingAdmin admin;

  /** Called by Troupe only. */
  public RingNode(ShardingAdmin admin) {
    this.admin = admin;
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
    return admin.drain(node).thenApply(RingNode::orThrow);
  }

  /**
   * Lets a drained node take its share of the shards again.
   *
   * @return completes when that is decided; fails as {@link #drain} does
   */
  public CompletionStage<Placement> admit(NodeId node) {
    return admin.admit(node).thenApply(RingNode::orThrow);
  }

  private static Placement orThrow(AdminResult<Placement> result) {
    return result.match(
        AdminResult.Done::value,
        refused -> {
          throw new MembersChangeException.Refused(refused.message());
        },
        unknown -> {
          throw new MembersChangeException.Unknown(unknown.message());
        });
  }
}
