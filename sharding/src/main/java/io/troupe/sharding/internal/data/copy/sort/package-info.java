/** Sorts more entries than memory holds. */
@NullMarked
package io.troupe.sharding.internal.data.copy.sort;

import org.jspecify.annotations.NullMarked;
