package io.troupe.actors.internal.group.replica;

import io.troupe.actors.internal.common.ByteBudget;
import io.troupe.actors.internal.group.Deadlines;
import io.troupe.actors.internal.group.ElectionStagger;
import io.troupe.actors.internal.group.FramePacer;
import io.troupe.actors.internal.group.log.LogBudget;
import io.troupe.actors.internal.group.snapshot.CatchUpPermits;
import io.troupe.actors.internal.transport.BulkRoad;
import io.troupe.protocols.raft.WriteLatencies;

/**
 * The limits and timers that all replicas of a node share.
 *
 * @param snapshotBytes for the snapshots that are on their way to other nodes
 */
public record NodeResources(
    LogBudget logs,
    ByteBudget snapshotBytes,
    CatchUpPermits catchUps,
    BulkRoad bulk,
    Deadlines deadlines,
    ElectionStagger elections,
    FramePacer pacer,
    WriteLatencies latencies) {}
