/** The workers of projections. */
@NullMarked
package io.troupe.projection.internal;

import org.jspecify.annotations.NullMarked;
