/**
 * The state of a shard: events, snapshots and durable states by persistence id, on disk. {@link
 * io.troupe.sharding.store.ShardMachine} is the state machine that its group replicates; commands,
 * queries and records are protobuf messages ({@code troupe/sharding/store.proto}).
 *
 * <p>Whoever does not know what became of a command sends it again; {@code Sessions} has it count
 * once.
 */
@NullMarked
package io.troupe.sharding.store;

import org.jspecify.annotations.NullMarked;
