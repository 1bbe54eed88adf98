/** Former names of classes, for copies of an earlier {@code reference.conf}. */
@NullMarked
package io.troupe.sharding.internal.ring;

import org.jspecify.annotations.NullMarked;
