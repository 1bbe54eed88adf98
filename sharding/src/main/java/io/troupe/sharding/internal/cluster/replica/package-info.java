/** Starts, moves and deletes this node's replica of a group: of a shard, or of the ring group. */
@NullMarked
package io.troupe.sharding.internal.cluster.replica;

import org.jspecify.annotations.NullMarked;
