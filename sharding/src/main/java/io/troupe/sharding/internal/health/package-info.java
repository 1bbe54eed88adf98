/** Former names of classes, for copies of an earlier {@code reference.conf}. */
@NullMarked
package io.troupe.sharding.internal.health;

import org.jspecify.annotations.NullMarked;
