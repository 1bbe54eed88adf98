/** The way of earlier releases to the health and the placement of shards. */
@NullMarked
package io.troupe.sharding.store;

import org.jspecify.annotations.NullMarked;
