package io.troupe.actors.internal.group.machine;

import io.troupe.actors.internal.group.ReplicaCommand;

/** A message from the {@link MachineActor} to its replica. */
public sealed interface MachineReply extends ReplicaCommand {
  /** The state on disk was opened, and has all commands up to this index. */
  record Opened(long appliedIndex, long stateBytes) implements MachineReply {}

  /** The state on disk would survive a crash up to this index: the log is not needed before. */
  record Durable(long index, long stateBytes) implements MachineReply {}

  /** The state was read from a snapshot. */
  record Restored() implements MachineReply {}
}
