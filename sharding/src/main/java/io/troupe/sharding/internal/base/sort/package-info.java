/** Sorts more entries than memory holds, also into the order of a random sample. */
@NullMarked
package io.troupe.sharding.internal.base.sort;

import org.jspecify.annotations.NullMarked;
