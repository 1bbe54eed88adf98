package io.troupe.actors.internal.group.snapshot;

import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftMessage;
import java.util.List;
import org.apache.pekko.actor.DeadLetterSuppression;

/** A message from the {@link SnapshotActor} to its replica. */
public sealed interface SnapshotReply extends ReplicaCommand {
  /** The directory of snapshots exists, by which this node knows that it has a replica. */
  record Opened(long newestBytes, List<LogPosition> positions) implements SnapshotReply {}

  /** The machine has read so much of a snapshot. */
  record Installed(long readBytes, long allBytes) implements SnapshotReply, DeadLetterSuppression {}

  /** A chunk of this replica's snapshot was read, and is to be sent. */
  record ChunkRead(NodeId to, RaftMessage.InstallSnapshot message) implements SnapshotReply {}
}
