package io.troupe.actors.internal.group.log;

import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.protocols.raft.PersistentState;

/** A message from the {@link LogActor} to its replica. */
public sealed interface LogReply extends ReplicaCommand {
  /** The journal was read back. */
  record Recovered(PersistentState state) implements LogReply {}

  /** Writes up to this one are durable. */
  record Persisted(long write) implements LogReply {}
}
