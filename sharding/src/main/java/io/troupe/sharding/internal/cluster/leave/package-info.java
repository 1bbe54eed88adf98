/**
 * Holds up a node's shutdown while other nodes need its replicas, and moves its shards if that
 * helps. {@code Leaving} decides, and {@code Departure} carries the decisions out.
 */
@NullMarked
package io.troupe.sharding.internal.cluster.leave;

import org.jspecify.annotations.NullMarked;
