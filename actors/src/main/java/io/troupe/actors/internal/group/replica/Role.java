package io.troupe.actors.internal.group.replica;

import io.troupe.actors.LeaderConfirmation;
import io.troupe.actors.internal.group.client.ClientCommand;
import io.troupe.actors.internal.group.client.Request;

/** Serves clients as a follower, a candidate or a leader does. Belongs to the replica actor. */
sealed interface Role permits FollowerRole, CandidateRole, LeaderRole {
  /** The replica takes this role. */
  default void enter() {}

  /** Takes a client's request, of this node or forwarded by another. */
  void onRequest(Request request);

  default void onConfirmLeader(ClientCommand.ConfirmLeader confirm) {
    confirm.result().complete(LeaderConfirmation.NO);
  }

  /** Serves the requests that were gathered since {@link ReplicaTimer#flushSoon}. */
  default void onFlush() {}

  /** This replica's journal has confirmed a write, or another replica has sent a message. */
  default void onProgress() {}

  /** Answers the writes that were not committed in time, before the protocol gets a tick. */
  default void expire(long nowNanos) {}

  /** The protocol has had a tick. */
  default void onTick() {}

  /** Gives back the requests that this role has not begun. May be called again. */
  default void leave() {}
}
