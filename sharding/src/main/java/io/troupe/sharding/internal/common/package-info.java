/** Settings and dispatchers that all parts of the sharded store share. */
@NullMarked
package io.troupe.sharding.internal.common;

import org.jspecify.annotations.NullMarked;
