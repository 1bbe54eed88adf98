package io.troupe.actors.spi;

import io.troupe.protocols.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * A node's knowledge of nodes that were started on stale disks, and could not simply be treated as
 * lost disks. Implemented by Troupe only. Thread-safe; nothing blocks.
 */
public interface OldCopies {
  /** A line for health about a node. */
  record Problem(Kind kind, NodeId node, String summary, String remedy) {}

  /** The kinds of {@link Problem}. */
  enum Kind {
    /** The node has not voted with its stale disk. */
    OLD_COPY,
    WRITES_MAY_BE_LOST,
    REPLICAS_SET_ASIDE
  }

  /** Returns the problems for health; mostly none. */
  List<Problem> problems();

  /**
   * Returns whether replicas of this node stay stopped, because they may hold acknowledged writes
   * that a stale disk has made their groups forget.
   */
  boolean hasSetAsideReplicas();

  /**
   * Lets a node count as it is, although it has voted with a stale disk. All nodes then hear each
   * other again. Replicas that are set aside stay so.
   *
   * @return false, and changes nothing, if this node knows of no such disk
   */
  boolean accept(NodeId node);

  /**
   * Decides against the stale disks that this node has detected. The replicas that are set aside
   * run again from this node's next start. If the stale disk returns, they are set aside again.
   *
   * @return why nothing was changed; or empty, once the decision is durable
   */
  CompletionStage<Optional<String>> reject(Predicate<NodeId> isReachable);
}
