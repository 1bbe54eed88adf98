/** Pekko Projections whose offsets are in Troupe's store. */
@NullMarked
package io.troupe.projection;

import org.jspecify.annotations.NullMarked;
