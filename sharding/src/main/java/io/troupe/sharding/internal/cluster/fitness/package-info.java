/** Finds out which nodes are fit to lead: those that all reach, and that get enough CPU. */
@NullMarked
package io.troupe.sharding.internal.cluster.fitness;

import org.jspecify.annotations.NullMarked;
