package io.troupe.sharding.internal.cluster.health;

import io.troupe.actors.spi.ReplicaReport;
import io.troupe.protocols.GroupId;
import java.util.Collections;
import java.util.SortedMap;

/**
 * The reports of one node's replicas. They travel to another node only if it lacks this edition.
 *
 * @param number changes whenever they do, and with each run of the node
 */
record Edition(long number, SortedMap<GroupId, ReplicaReport> replicas) {
  static final Edition NONE = new Edition(0, Collections.emptySortedMap());
}
