/** Projections with the types of Pekko's Scala API. */
@NullMarked
package io.troupe.projection.scaladsl;

import org.jspecify.annotations.NullMarked;
