/** Starts the sharded store in one ActorSystem: the database, the ring group and the shards. */
@NullMarked
package io.troupe.sharding.internal.node;

import org.jspecify.annotations.NullMarked;
