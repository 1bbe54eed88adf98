/**
 * Background work on this node's replicas of shards: removing deleted events and expired receipts,
 * comparing and scanning states, watching a refill, and raising the level of compatibility.
 */
@NullMarked
package io.troupe.sharding.internal.cluster.maintenance;

import org.jspecify.annotations.NullMarked;
