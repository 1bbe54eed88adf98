/** Tests of the uses of Pekko's internals. */
@NullMarked
package io.troupe.sharding.internal.pekko;

import org.jspecify.annotations.NullMarked;
