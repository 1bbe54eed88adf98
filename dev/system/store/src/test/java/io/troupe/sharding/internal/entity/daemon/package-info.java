/** Tests of the workers of daemon processes. */
@NullMarked
package io.troupe.sharding.internal.entity.daemon;

import org.jspecify.annotations.NullMarked;
