/** Tests of the decisions about health. */
@NullMarked
package io.troupe.sharding.internal.cluster.health;

import org.jspecify.annotations.NullMarked;
