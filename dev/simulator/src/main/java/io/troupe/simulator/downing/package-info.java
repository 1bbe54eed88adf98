/**
 * The downing provider's decisions, round by round, on a model of Pekko Cluster: membership, gossip
 * and quarantines.
 */
@NullMarked
package io.troupe.simulator.downing;

import org.jspecify.annotations.NullMarked;
