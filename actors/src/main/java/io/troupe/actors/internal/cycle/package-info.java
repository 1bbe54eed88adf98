/** The executor of Troupe's dispatchers, which lets work gather and wakes few threads. */
@InternalApi
@NullMarked
package io.troupe.actors.internal.cycle;

import org.apache.pekko.annotation.InternalApi;
import org.jspecify.annotations.NullMarked;
