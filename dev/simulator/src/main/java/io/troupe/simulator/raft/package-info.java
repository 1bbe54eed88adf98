/**
 * Whole Raft groups in the simulated world, and the checks of their invariants.
 *
 * <p>Start at {@link io.troupe.simulator.raft.RaftSimulation}. A {@link
 * io.troupe.simulator.raft.RaftNode} is the shell of one replica, built from simulated parts.
 * {@link io.troupe.simulator.raft.Invariants} watches from outside: what it knows it learned from
 * what the replicas wrote, sent and applied and from what the disks hold, never from the replicas'
 * own account of their logs.
 */
@NullMarked
package io.troupe.simulator.raft;

import org.jspecify.annotations.NullMarked;
