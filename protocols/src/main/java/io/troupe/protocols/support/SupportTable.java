package io.troupe.protocols.support;

import io.troupe.protocols.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The support between this node and all others. Thread-safe. */
public final class SupportTable implements Promises {
  private final long durationNanos;
  private final long firstNumber;
  private final Map<NodeId, Support> nodes = new HashMap<>();

  /** The time until which support lasts that was given by or to an earlier life of a node. */
  private long forgottenUntilNanos;

  /**
   * @param durationNanos the longest support that an earlier life of this node may have given
   * @param incarnation larger than in any earlier life of this node
   */
  public SupportTable(long durationNanos, long incarnation, long nowNanos) {
    this.durationNanos = durationNanos;
    this.firstNumber = incarnation << 16;
    this.forgottenUntilNanos = nowNanos + durationNanos;
  }

  /** Begins anew with a life of another node, for support of the constructor's duration. */
  public Support meet(NodeId node, long nowNanos) {
    return meet(node, durationNanos, nowNanos);
  }

  /**
   * Begins anew with a life of another node. The last one may still run, and rely on this node.
   *
   * @param agreedNanos how long support lasts between the two nodes
   */
  public synchronized Support meet(NodeId node, long agreedNanos, long nowNanos) {
    long number = Optional.ofNullable(nodes.get(node)).map(Support::next).orElse(firstNumber + 1);
    find(node)
        .ifPresent(old -> forgottenUntilNanos = Math.max(forgottenUntilNanos, old.withdraw()));
    Support support = new Support(agreedNanos, number, nowNanos);
    nodes.put(node, support);
    return support;
  }

  @Override
  public synchronized long given(NodeId node, long nowNanos) {
    return find(node).map(support -> support.given(nowNanos)).orElse(0L);
  }

  @Override
  public synchronized long receivedUntil(NodeId node, long number) {
    return find(node).map(support -> support.receivedUntil(number)).orElse(Long.MIN_VALUE);
  }

  @Override
  public synchronized long withdraw(NodeId node) {
    return Math.max(forgottenUntilNanos, find(node).map(Support::withdraw).orElse(Long.MIN_VALUE));
  }

  @Override
  public synchronized long withdrawAll() {
    long until = forgottenUntilNanos;
    for (Support support : nodes.values()) {
      until = Math.max(until, support.withdraw());
    }
    return until;
  }

  private Optional<Support> find(NodeId node) {
    return Optional.ofNullable(nodes.get(node));
  }
}
