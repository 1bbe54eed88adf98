/** The offsets and slice ranges of projections, as durable states. */
@NullMarked
package io.troupe.sharding.internal.node.plugins.projection;

import org.jspecify.annotations.NullMarked;
