/** The offsets and slice ranges of projections, as durable states. */
@NullMarked
package io.troupe.sharding.internal.plugins.projection;

import org.jspecify.annotations.NullMarked;
