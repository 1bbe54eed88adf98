/** Former names of classes, for copies of an earlier {@code reference.conf}. */
@NullMarked
package io.troupe.sharding.entity;

import org.jspecify.annotations.NullMarked;
