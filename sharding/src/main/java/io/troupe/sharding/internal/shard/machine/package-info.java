/**
 * The state of a shard: events, snapshots and durable states by persistence id, on disk. {@link
 * io.troupe.sharding.internal.shard.machine.ShardMachine} is the state machine that its group
 * replicates; commands, queries and records are protobuf messages ({@code
 * troupe/sharding/store.proto}).
 *
 * <p>Whoever does not know what became of a command sends it again; {@code Sessions} has it count
 * once.
 */
@NullMarked
package io.troupe.sharding.internal.shard.machine;

import org.jspecify.annotations.NullMarked;
