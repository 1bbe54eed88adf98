/** Tests of the decisions of a shutdown. */
@NullMarked
package io.troupe.sharding.internal.cluster.leave;

import org.jspecify.annotations.NullMarked;
