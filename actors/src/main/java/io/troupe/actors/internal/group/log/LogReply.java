package io.troupe.actors.internal.group.log;

import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.protocols.raft.PersistentState;
import org.apache.pekko.actor.DeadLetterSuppression;

/** A message from the {@link LogActor} or the {@link LogBudget} to a replica. */
public sealed interface LogReply extends ReplicaCommand {
  /** The journal was read back. */
  record Recovered(PersistentState state) implements LogReply {}

  /** Writes up to this one are durable. */
  record Persisted(long write) implements LogReply {}

  /** The disk has more or less room for logs. */
  record RoomChanged() implements LogReply, DeadLetterSuppression {}
}
