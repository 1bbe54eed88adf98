/** Tests of the decisions about health. */
@NullMarked
package io.troupe.sharding.internal.health;

import org.jspecify.annotations.NullMarked;
