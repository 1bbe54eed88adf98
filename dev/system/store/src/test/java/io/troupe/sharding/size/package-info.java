/** Shards that hold more than fits into memory. */
@NullMarked
package io.troupe.sharding.size;

import org.jspecify.annotations.NullMarked;
