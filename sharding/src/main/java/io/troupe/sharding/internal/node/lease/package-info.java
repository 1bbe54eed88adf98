/** Keeps Pekko's leases, each as one durable state. */
@NullMarked
package io.troupe.sharding.internal.node.lease;

import org.jspecify.annotations.NullMarked;
