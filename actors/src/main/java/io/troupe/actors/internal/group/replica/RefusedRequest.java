package io.troupe.actors.internal.group.replica;

import io.troupe.actors.internal.group.GroupContext;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.client.PeerMessage;
import io.troupe.actors.internal.group.snapshot.CatchUpPermits;
import java.util.Optional;
import org.apache.pekko.actor.DeadLetterSuppression;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the leader's last request that a replica could not act on for want of a {@link
 * CatchUpPermits.Permit}, to take it again as soon as a permit is free. Otherwise each of a node's
 * copies would begin only with its leader's next heartbeat. To the protocol, the network has
 * repeated a message. Belongs to the replica actor.
 */
final class RefusedRequest {
  /** A permit has become free. */
  record PermitFree() implements ReplicaCommand, DeadLetterSuppression {}

  private final GroupContext context;
  private final CatchUpPermits.Permit permit;
  private PeerMessage.@Nullable Raft request;
  private long arrivedNanos;
  private long refusals;

  RefusedRequest(
      GroupContext context, CatchUpPermits.Permit permit, ActorRef<ReplicaCommand> self) {
    this.context = context;
    this.permit = permit;
    permit.whenFree(() -> self.tell(new PermitFree()));
  }

  /** Call it after the protocol has taken a message that has just arrived. */
  void after(PeerMessage.Raft message) {
    if (permit.refusals() != refusals) {
      refusals = permit.refusals();
      request = message;
      arrivedNanos = context.now();
    } else {
      request = null;
    }
  }

  /** Drops the request, so that a leader whose node is lost is not heard again. */
  void forget() {
    request = null;
  }

  /** Returns the request once, unless it is so old that its leader may be gone. */
  Optional<PeerMessage.Raft> take() {
    Optional<PeerMessage.Raft> recent =
        Optional.ofNullable(request)
            .filter(it -> context.now() - arrivedNanos < context.electionTimeoutNanos() / 2);
    request = null;
    return recent;
  }
}
