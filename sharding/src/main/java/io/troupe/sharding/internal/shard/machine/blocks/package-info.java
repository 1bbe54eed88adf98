/**
 * The events of a shard on disk: packed blocks in the order of their offsets, and the indexes that
 * find them by stream, by entity type and by tag. Where a block ends is each replica's own affair,
 * so everything else names an event by its offset.
 */
@NullMarked
package io.troupe.sharding.internal.shard.machine.blocks;

import org.jspecify.annotations.NullMarked;
