/** Keeps the workers of daemon processes running, as entities. */
@NullMarked
package io.troupe.sharding.internal.entity.daemon;

import org.jspecify.annotations.NullMarked;
