/** Former names of classes, for copies of an earlier {@code reference.conf}. */
@NullMarked
package io.troupe.sharding.internal.data.backup;

import org.jspecify.annotations.NullMarked;
