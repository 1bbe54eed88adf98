/** The contexts of a tracing agent, for all modules. Not for use outside Troupe. */
@NullMarked
package io.troupe.persistence.internal.tracing;

import org.jspecify.annotations.NullMarked;
