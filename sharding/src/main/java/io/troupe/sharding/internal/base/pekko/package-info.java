/** Every use of Pekko's internal API in this module, one file for each. */
@NullMarked
package io.troupe.sharding.internal.base.pekko;

import org.jspecify.annotations.NullMarked;
