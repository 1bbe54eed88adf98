/**
 * Digests the code of a view's function, so that a shard notices when the function has changed.
 *
 * <p>A digest that changes without need costs a rebuild in the background. A digest that misses a
 * change leaves wrong rows. So code that may run counts, and code that cannot be read is refused.
 */
@NullMarked
package io.troupe.sharding.internal.entity.views.code;

import org.jspecify.annotations.NullMarked;
