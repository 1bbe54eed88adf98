package io.troupe.actors.internal.group.machine;

import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.protocols.LogPosition;

/** A message from the {@link MachineActor} to its replica. */
public sealed interface MachineReply extends ReplicaCommand {
  /** The state on disk was opened, and has all commands up to this index. */
  record Opened(long appliedIndex, long stateBytes) implements MachineReply {}

  /** The state on disk would survive a crash up to this index: the log is not needed before. */
  record Durable(long index, long stateBytes) implements MachineReply {}

  /** The machine has stopped, and needs a snapshot that is not before a committed position. */
  record CopyNeeded(LogPosition position) implements MachineReply {}

  /** The state was read from a snapshot. */
  record Restored() implements MachineReply {}
}
