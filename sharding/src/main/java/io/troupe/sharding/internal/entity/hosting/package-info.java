/** Runs the entities of the shards that this node leads, for as long as it leads them. */
@NullMarked
package io.troupe.sharding.internal.entity.hosting;

import org.jspecify.annotations.NullMarked;
