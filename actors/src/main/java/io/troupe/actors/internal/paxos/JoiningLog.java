package io.troupe.actors.internal.paxos;

import io.troupe.protocols.paxos.Joining;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells people when an acceptor does not vote for long after its start, and when it had lost its
 * disk.
 */
public final class JoiningLog {
  private static final Logger LOG = LoggerFactory.getLogger(JoiningLog.class);
  private static final long WARN_AFTER_NANOS = Duration.ofSeconds(10).toNanos();

  private final RoleContext context;
  private final boolean wasMember;
  private final long startedNanos;
  private boolean isImpatient;
  private boolean isOver;

  /**
   * @param wasMember whether the acceptor is a member by its own memory
   */
  public JoiningLog(RoleContext context, boolean wasMember) {
    this.context = context;
    this.wasMember = wasMember;
    this.startedNanos = context.surroundings().nanoTime();
  }

  /** Looks at an acceptor. To be called from time to time until it votes, and once after. */
  public void look(Joining joining) {
    if (isOver) {
      return;
    }
    isOver = joining.votes();
    if (isOver && !wasMember && joining.standing().hasTakenOver()) {
      LOG.warn(
          "{}: the acceptor on node {} had lost its stored state. It has copied what the other"
              + " acceptors had accepted, and votes again",
          context.id(),
          context.self());
    } else if (!isOver
        && !isImpatient
        && context.surroundings().nanoTime() - startedNanos >= WARN_AFTER_NANOS) {
      isImpatient = true;
      LOG.warn(
          "{}: the acceptor on node {} does not vote yet: {}",
          context.id(),
          context.self(),
          joining);
    }
  }
}
