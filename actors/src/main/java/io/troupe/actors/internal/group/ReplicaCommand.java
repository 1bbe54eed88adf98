package io.troupe.actors.internal.group;

import io.troupe.actors.internal.common.Awaited;
import io.troupe.protocols.raft.RaftInput;

/**
 * A message to a replica's actor, or to the actor of a node that only calls the group. Each package
 * that sends such messages has a sealed subtype for its own.
 */
public interface ReplicaCommand extends Awaited {
  @Override
  default void giveUp(String why) {}

  /** An input for the protocol. */
  record Happened(RaftInput input) implements ReplicaCommand {}

  /** The actor's deadline has come. */
  record Tick() implements ReplicaCommand {}

  /**
   * The log, the state machine or the snapshots cannot go on.
   *
   * @param isFinal whether starting the replica again cannot help
   */
  record Failed(String what, Throwable cause, boolean isFinal) implements ReplicaCommand {
    /** Returns the message for a child that stopped without saying why. */
    public static Failed stopped(String child) {
      return new Failed(
          child + " stopped", new IllegalStateException("see the error logged before"), false);
    }
  }
}
