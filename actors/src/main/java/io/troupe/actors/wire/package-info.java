/** The names of the wire format that a released signature or configuration mentions. */
@InternalApi
@NullMarked
package io.troupe.actors.wire;

import org.apache.pekko.annotation.InternalApi;
import org.jspecify.annotations.NullMarked;
