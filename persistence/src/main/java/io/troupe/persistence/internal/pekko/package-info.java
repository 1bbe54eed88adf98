/**
 * The uses of Pekko's internal API in this module, one file for each. Not for use outside Troupe.
 */
@NullMarked
package io.troupe.persistence.internal.pekko;

import org.jspecify.annotations.NullMarked;
