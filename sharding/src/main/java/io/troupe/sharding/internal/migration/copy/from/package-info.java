/** Other plugins as the source of a copy. */
@NullMarked
package io.troupe.sharding.internal.migration.copy.from;

import org.jspecify.annotations.NullMarked;
