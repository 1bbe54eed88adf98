/** Code that shards need only beside nodes of compatibility level 7 (internal). */
@NullMarked
package io.troupe.sharding.internal.shard.rolling;

import org.jspecify.annotations.NullMarked;
