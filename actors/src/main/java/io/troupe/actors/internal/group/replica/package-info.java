/**
 * A group on one node (internal): the replica in its role, its log, state machine and snapshots,
 * and the way of a client's request. Start at {@link
 * io.troupe.actors.internal.group.replica.GroupHandle} for a request, at {@link
 * io.troupe.actors.internal.group.replica.ReplicaActor} for a replica's life.
 */
@NullMarked
package io.troupe.actors.internal.group.replica;

import org.jspecify.annotations.NullMarked;
