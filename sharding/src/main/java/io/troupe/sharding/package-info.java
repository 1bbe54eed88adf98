/**
 * Pekko's entities and their events, replicated on the application's own nodes. Start with {@link
 * io.troupe.sharding.ReplicatedSharding}, and the plugins named in {@code reference.conf}.
 *
 * <p>Operators use {@link io.troupe.sharding.ShardingAdmin}.
 */
@NullMarked
package io.troupe.sharding;

import org.jspecify.annotations.NullMarked;
