/** Tests of how entities run. */
@NullMarked
package io.troupe.sharding.internal.entity.hosting;

import org.jspecify.annotations.NullMarked;
