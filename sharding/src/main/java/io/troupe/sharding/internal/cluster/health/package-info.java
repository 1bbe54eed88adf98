/**
 * Asks all nodes what their replicas are, and judges from that whether a node is ready, whether it
 * may stop, and what is degraded. The classes named {@code Check} decide, and are pure.
 */
@NullMarked
package io.troupe.sharding.internal.cluster.health;

import org.jspecify.annotations.NullMarked;
