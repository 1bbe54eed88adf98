/** Every use of the internals of Pekko Projections. */
@NullMarked
package io.troupe.projection.internal.pekko;

import org.jspecify.annotations.NullMarked;
