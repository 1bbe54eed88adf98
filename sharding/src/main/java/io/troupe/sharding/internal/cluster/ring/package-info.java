/**
 * The ring group: the Raft group that replicates how the cluster was founded, its members and the
 * shard table, and the coordinator that drives it on each node.
 */
@NullMarked
package io.troupe.sharding.internal.cluster.ring;

import org.jspecify.annotations.NullMarked;
