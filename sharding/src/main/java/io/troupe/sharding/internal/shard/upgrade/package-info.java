/** Converts the state of a shard that an earlier release has stored. */
@NullMarked
package io.troupe.sharding.internal.shard.upgrade;

import org.jspecify.annotations.NullMarked;
