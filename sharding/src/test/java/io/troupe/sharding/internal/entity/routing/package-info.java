/** Tests of how messages reach entities. */
@NullMarked
package io.troupe.sharding.internal.entity.routing;

import org.jspecify.annotations.NullMarked;
