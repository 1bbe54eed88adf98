/** Tests of who holds which shard. */
@NullMarked
package io.troupe.sharding.internal.cluster.ring;

import org.jspecify.annotations.NullMarked;
