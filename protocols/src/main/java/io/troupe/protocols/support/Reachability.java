package io.troupe.protocols.support;

/**
 * Tells the replicas of a node whether it and a life of another one support each other. Any thread
 * may call {@link #needsLook}; the rest belongs to one.
 */
public final class Reachability {
  private final Support support;
  private final long stallNanos;
  private long lookedNanos;
  private boolean isReachable;
  private long number;

  /** The other node's last beat before it was doubted. Only a later one shows that it lives. */
  private long doubtedBeat;

  /**
   * @param stallNanos whoever looks again only after a longer time has stood still itself, and may
   *     not have read yet what the other node sent meanwhile
   */
  public Reachability(Support support, long stallNanos, long nowNanos) {
    this.support = support;
    this.stallNanos = stallNanos;
    this.lookedNanos = nowNanos;
  }

  /** Returns whether the replicas were last told that the other node is reachable. */
  public synchronized boolean isReachable() {
    return isReachable;
  }

  /** The replicas were told that the other node may be lost. Its next heartbeat takes that back. */
  public synchronized void doubt() {
    isReachable = false;
    doubtedBeat = support.heard();
  }

  /** Returns whether {@link #look} may have something to tell. If not, this counts as a look. */
  public synchronized boolean needsLook(long nowNanos) {
    if (isReachable != seemsReachable(nowNanos) || number != support.received()) {
      return true;
    }
    lookedNanos = nowNanos;
    return false;
  }

  /**
   * Looks again.
   *
   * @param reachable called if the other node has become reachable, or supports this one under
   *     another number
   * @param unreachable called if the other node is reachable no more
   */
  public void look(long nowNanos, Runnable reachable, Runnable unreachable) {
    if (update(nowNanos)) {
      (isReachable() ? reachable : unreachable).run();
    }
  }

  /** Returns whether the replicas must be told. */
  private synchronized boolean update(long nowNanos) {
    boolean hasStalled = nowNanos - lookedNanos > stallNanos;
    lookedNanos = nowNanos;
    if (isReachable && hasStalled) {
      return false;
    }
    boolean before = isReachable;
    long numberBefore = number;
    isReachable = seemsReachable(nowNanos);
    number = support.received();
    return isReachable != before || (isReachable && number != numberBefore);
  }

  private boolean seemsReachable(long nowNanos) {
    boolean isHeard = isReachable ? support.wasLatelyMutual(nowNanos) : support.isMutual(nowNanos);
    return isHeard && support.heard() > doubtedBeat;
  }
}
