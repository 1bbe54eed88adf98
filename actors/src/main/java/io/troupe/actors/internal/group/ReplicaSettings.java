package io.troupe.actors.internal.group;

import io.troupe.actors.internal.common.Callers;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftSettings;
import java.util.Optional;
import java.util.Set;

/**
 * The bounds of a group on this node, from {@code troupe.raft} and {@code troupe.client}.
 *
 * @param raft the protocol's
 * @param retention which of those bounds follow the size of a state on disk
 * @param requests the bounds of this node's requests
 * @param maxFrameBytes commands in one frame, unless one alone is larger, in bytes
 * @param maxWritesInFlight frames neither durable here nor committed before a leader lets commands
 *     gather
 * @param snapshotChunkBytes bytes of a snapshot in one message, at least, and without a bulk
 *     connection
 * @param mayBegin whether this node may help to begin a group, see {@link
 *     io.troupe.protocols.raft.RaftReplica}
 * @param announceLeaders whether changes of leadership are logged at the level INFO
 * @param preferredLeader who is to lead while it can
 * @param leases whether a leader may be certain of being the only one
 * @param skippedIndexes commands that are not applied
 */
public record ReplicaSettings(
    RaftSettings raft,
    LogRetention retention,
    Callers.Bounds requests,
    int maxFrameBytes,
    int maxWritesInFlight,
    int snapshotChunkBytes,
    boolean mayBegin,
    boolean announceLeaders,
    Optional<NodeId> preferredLeader,
    boolean leases,
    Set<Long> skippedIndexes) {}
