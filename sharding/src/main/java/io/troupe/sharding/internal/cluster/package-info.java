/** The nodes of a store and their shards: members, placement, health, downing and repair. */
@NullMarked
package io.troupe.sharding.internal.cluster;

import org.jspecify.annotations.NullMarked;
