/**
 * The surroundings of a node, which can be replaced: the clock, chance, and the links to other
 * nodes. Applications need nothing of it. It is for whoever plays a group on a stage of their own:
 * under virtual time, over a network that loses messages by a seed, step by step. Start with {@link
 * io.troupe.actors.spi.Surroundings}.
 */
@InternalApi
@NullMarked
package io.troupe.actors.spi;

import org.apache.pekko.annotation.InternalApi;
import org.jspecify.annotations.NullMarked;
