/** Keeps Pekko Cluster in step with the store: joining after a restart, and downing. */
@NullMarked
package io.troupe.sharding.internal.cluster.downing;

import org.jspecify.annotations.NullMarked;
