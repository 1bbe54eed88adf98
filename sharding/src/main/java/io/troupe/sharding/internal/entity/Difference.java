package io.troupe.sharding.internal.entity;

/**
 * The things that Cluster Sharding does and Troupe does not. docs/reference/differences.md lists
 * their keys, and the conformance suite shows each.
 */
public enum Difference {
  SHARDS(
      "has no effect: entities are divided among the shards of troupe.sharding.shards, by a hash of"
          + " their type and id"),
  DEPLOYMENT(
      "has paths below Cluster Sharding's guardian, which do not name Troupe's entities or their"
          + " children: give these actors their dispatcher, mailbox or router in their Props"),
  WORKERS(
      "starts no worker on this node, which holds no shards: workers run only on the nodes that"
          + " hold shards. Call init on all of those, and give them the role if the settings name"
          + " one"),
  ALLOCATION(
      "has no effect: entities run on the node that leads their shard, and Troupe spreads the"
          + " leaders evenly"),
  COORDINATOR(
      "has no effect: Troupe runs no shard coordinator and none of Pekko's shard actors; the"
          + " replicas of each shard elect its leader"),
  REMEMBERED_ENTITIES("has no effect: remembered entities are stored in their shard"),
  LEASE(
      "has no effect: the lease of a shard's leader, troupe.sharding.raft.leases, keeps an entity"
          + " from running twice"),
  SINGLETON_HAND_OVER(
      "has no effect on a ReplicatedSingleton: it starts on the new leader of its shard when the"
          + " lease of the old leader has ended, whether or not a member is removed"),
  SINGLETON_PROXY(
      "has no effect on a ReplicatedSingleton: messages find it, and are held during a failover,"
          + " as those to any entity"),
  DISPATCHER("has no effect: regions and message extractors run on troupe.sharding.dispatcher"),
  PATH(
      "does not name Troupe's regions: they are below /system, with names that begin with troupe-"),
  HAND_OFF(
      "is not waited for when a node shuts down or gives up a replica: its entities then have 4"
          + " seconds to stop"),
  LIMIT_WITHOUT_POLICY(
      "has an active-entity-limit and no replacement policy: Cluster Sharding would ignore the"
          + " limit, and Troupe passivates the least recently used entities"),
  DATA_CENTER(
      "has no effect: an entity runs once for all data centers, on the node that leads its shard"),
  ROLE(
      "cannot be honoured on this node, which lacks the role and holds shards: entities run on"
          + " every such node. Add the role to pekko.cluster.roles, or let the node hold no shards:"
          + " it then has no troupe.node-id and is not one of troupe.sharding.founding-nodes"),
  PROXY(
      "is not enough on this node, which holds shards: unless it also starts the type, other nodes"
          + " must lead its shards. If none can, messages to their entities are held and then"
          + " dropped"),
  PEKKO_REFERENCE(
      "of Pekko's own ClusterSharding reaches Troupe's entities, but its asks are missing from the"
          + " metrics, and are not refused in an overload:"
          + " write ReplicatedSharding.get(system).entityRefFor(type, id)"),
  GRACEFUL_SHUTDOWN(
      "stops this node's entities and the region, but moves no shard: until the node ends,"
          + " remembered entities and those that other nodes send to start here again"),
  UNTRUSTED_MODE(
      "drops the messages to entities, the reports of health and the pages of backups that come"
          + " from other nodes: add "
          + String.join(", ", Differences.TRUSTED_PATHS)
          + " to pekko.remote.artery.trusted-selection-paths");

  /** Follows the key in the log, and says what happens instead. */
  final String text;

  Difference(String text) {
    this.text = text;
  }
}
