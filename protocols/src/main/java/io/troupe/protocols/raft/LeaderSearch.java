package io.troupe.protocols.raft;

import io.troupe.protocols.InternalApi;
import io.troupe.protocols.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the leader of a group for a client that gets no heartbeats (diss. §6.2). It follows the
 * hints of the nodes that were asked. Without a hint it tries the candidates in turn.
 *
 * <p>Not thread-safe.
 */
@InternalApi
public final class LeaderSearch {
  private final Supplier<List<NodeId>> candidates;
  private final Predicate<NodeId> isDown;
  private @Nullable NodeId target;
  private boolean isHint;
  private @Nullable NodeId confirmed;

  /**
   * Creates a search that has no target yet.
   *
   * @param candidates the nodes to try in turn; empty to follow hints only
   * @param isDown nodes that are passed over, also if others still name them
   */
  public LeaderSearch(Supplier<List<NodeId>> candidates, Predicate<NodeId> isDown) {
    this.candidates = candidates;
    this.isDown = isDown;
  }

  /** Returns the node to ask next; empty if there is neither a hint nor a candidate. */
  public Optional<NodeId> target() {
    return target == null ? after(Optional.empty()) : Optional.of(target);
  }

  /** Returns the target if another node has named it as the leader. */
  public Optional<NodeId> hint() {
    return isHint ? Optional.ofNullable(target) : Optional.empty();
  }

  /** Returns the node that has answered as the leader, until the search turns to another. */
  public Optional<NodeId> confirmed() {
    return Optional.ofNullable(confirmed);
  }

  /** Asks {@code leader} next, or starts again with the first candidate if it is empty. */
  public void follow(Optional<NodeId> leader) {
    turnTo(leader);
    isHint = leader.isPresent();
  }

  /**
   * Moves on from a node that does not lead.
   *
   * @param leader the node that leads according to {@code asked}
   * @return whether that hint is followed
   */
  public boolean refused(NodeId asked, Optional<NodeId> leader) {
    Optional<NodeId> hint = leader.filter(node -> isUsable(asked, node));
    turnTo(hint.or(() -> after(Optional.of(asked))));
    isHint = hint.isPresent();
    return isHint;
  }

  /** Returns whether it is worth asking the node that {@code asked} names as the leader. */
  public boolean isUsable(NodeId asked, NodeId hint) {
    return !hint.equals(asked) && !isDown.test(hint);
  }

  /** Moves on if the target is {@code node}, which does not answer. Returns whether it was. */
  public boolean lost(NodeId node) {
    boolean isTarget = node.equals(target);
    if (isTarget) {
      refused(node, Optional.empty());
    }
    return isTarget;
  }

  /** Moves on if the node that was named is down by now. Returns whether it was. */
  public boolean forgetHintIfDown() {
    return isHint && target != null && isDown.test(target) && lost(target);
  }

  /** Records that {@code node} answered as the leader. Returns whether that is new. */
  public boolean answered(NodeId node) {
    boolean isNew = !node.equals(confirmed);
    confirmed = node;
    return isNew;
  }

  /** Forgets which node has answered as the leader. The target stays. */
  public void forgetConfirmed() {
    confirmed = null;
  }

  private void turnTo(Optional<NodeId> next) {
    target = next.orElse(null);
    confirmed = confirmed().filter(node -> node.equals(target)).orElse(null);
  }

  /** Returns the next candidate that is not down, or the next one if all are. */
  private Optional<NodeId> after(Optional<NodeId> asked) {
    List<NodeId> all = new ArrayList<>(candidates.get());
    Collections.rotate(all, -1 - asked.map(all::indexOf).orElse(-1));
    return all.stream().filter(isDown.negate()).findFirst().or(() -> all.stream().findFirst());
  }
}
