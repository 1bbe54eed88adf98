/**
 * Interfaces for libraries that build on Troupe's groups. Applications need none of them.
 *
 * <p>{@link io.troupe.actors.spi.ReplicaHost} places replicas on a node at run time. {@link
 * io.troupe.actors.spi.Surroundings} replaces a node's clock, randomness and network in a
 * simulation.
 */
@InternalApi
@NullMarked
package io.troupe.actors.spi;

import org.apache.pekko.annotation.InternalApi;
import org.jspecify.annotations.NullMarked;
