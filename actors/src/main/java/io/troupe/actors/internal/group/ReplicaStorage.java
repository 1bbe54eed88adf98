package io.troupe.actors.internal.group;

import io.troupe.actors.internal.common.JournalPlugin;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import java.nio.file.Path;

/**
 * The places where a replica stores its log and its snapshots.
 *
 * @param persistenceId of the log in the journal
 * @param snapshotDirectory exists as long as the replica does
 */
public record ReplicaStorage(String persistenceId, JournalPlugin journal, Path snapshotDirectory) {
  /** Returns the places of the replica of {@code group} on {@code node}. */
  public static ReplicaStorage of(
      GroupId group, NodeId node, JournalPlugin journal, Path snapshotDirectory) {
    return new ReplicaStorage("troupe-" + group + "-" + node, journal, snapshotDirectory);
  }
}
