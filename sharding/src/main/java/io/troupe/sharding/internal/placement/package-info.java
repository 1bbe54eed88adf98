/** Makes a node hold and lead the shards that the table gives it. */
@NullMarked
package io.troupe.sharding.internal.placement;

import org.jspecify.annotations.NullMarked;
