/**
 * The events, snapshots and durable states of a shard, with their indexes: the commands that write
 * them, and the queries that read them.
 */
@NullMarked
package io.troupe.sharding.internal.shard.machine.records;

import org.jspecify.annotations.NullMarked;
