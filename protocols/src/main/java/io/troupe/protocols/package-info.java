/**
 * The values that all protocols share, such as {@link io.troupe.protocols.NodeId} and {@link
 * io.troupe.protocols.GroupId}.
 *
 * <p>Everything below this package is pure: it depends on the JDK only and never reads a clock,
 * starts a thread, does I/O, logs, or draws from a global random source. Applications may use
 * {@link io.troupe.protocols.quorum} and {@link io.troupe.protocols.ring}. The state machines of
 * Raft and Paxos are internal; to read them, start at {@code RaftReplica} and {@code Proposer}.
 */
@NullMarked
package io.troupe.protocols;

import org.jspecify.annotations.NullMarked;
