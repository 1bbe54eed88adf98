/** Values that tell an operator which nodes hold which shard, and what is degraded. */
@NullMarked
package io.troupe.sharding.ring;

import org.jspecify.annotations.NullMarked;
