/** Every use of Pekko's internal API in this module, one file for each. */
@NullMarked
package io.troupe.sharding.internal.pekko;

import org.jspecify.annotations.NullMarked;
