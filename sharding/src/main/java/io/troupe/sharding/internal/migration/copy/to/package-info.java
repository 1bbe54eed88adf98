/** Other plugins as the destination of a copy. */
@NullMarked
package io.troupe.sharding.internal.migration.copy.to;

import org.jspecify.annotations.NullMarked;
