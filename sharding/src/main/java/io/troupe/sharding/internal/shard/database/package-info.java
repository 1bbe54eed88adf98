/**
 * The one RocksDB that holds the shards of a node: opening it, checking it, and replacing it when
 * it is damaged.
 */
@NullMarked
package io.troupe.sharding.internal.shard.database;

import org.jspecify.annotations.NullMarked;
