/** Tests of the uses of Pekko's internals. */
@NullMarked
package io.troupe.sharding.internal.base.pekko;

import org.jspecify.annotations.NullMarked;
