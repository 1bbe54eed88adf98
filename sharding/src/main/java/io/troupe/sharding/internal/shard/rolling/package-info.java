/** Serves only the rolling upgrade from release fa471d0fd, and goes with the next release. */
@NullMarked
package io.troupe.sharding.internal.shard.rolling;

import org.jspecify.annotations.NullMarked;
