/** Makes a node hold and lead the shards that the placement gives it, and says what is missing. */
@NullMarked
package io.troupe.sharding.internal.cluster.placement;

import org.jspecify.annotations.NullMarked;
