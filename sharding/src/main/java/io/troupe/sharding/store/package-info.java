/** Deprecated in favour of {@link io.troupe.sharding.ShardingAdmin}. */
@NullMarked
package io.troupe.sharding.store;

import org.jspecify.annotations.NullMarked;
