/** Settings, dispatchers and small functions that the other packages share. */
@NullMarked
package io.troupe.sharding.internal.base;

import org.jspecify.annotations.NullMarked;
