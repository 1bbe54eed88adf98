/** Delivers the sends and timers that wait in the shards that this node leads. */
@NullMarked
package io.troupe.sharding.internal.entity.delivery;

import org.jspecify.annotations.NullMarked;
