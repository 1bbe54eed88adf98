/** Sends commands and queries to shards, and repeats them until they have an outcome. */
@NullMarked
package io.troupe.sharding.internal.shard.client;

import org.jspecify.annotations.NullMarked;
