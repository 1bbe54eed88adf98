/** Takes messages to the node that hosts their entity, in order, and bounds those that wait. */
@NullMarked
package io.troupe.sharding.internal.entity.routing;

import org.jspecify.annotations.NullMarked;
