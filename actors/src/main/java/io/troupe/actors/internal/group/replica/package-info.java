/**
 * The actor that drives one Raft replica (internal), and connects it with clients, log, state
 * machine and snapshots. Start at {@link io.troupe.actors.internal.group.replica.ReplicaActor}.
 */
@NullMarked
package io.troupe.actors.internal.group.replica;

import org.jspecify.annotations.NullMarked;
