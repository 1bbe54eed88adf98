package io.troupe.management.internal.metrics;

/** The names of the meters in Micrometer's form, and their descriptions. */
public enum Metric {
  PERSISTED("persisted.events", "Events and durable states that were stored"),
  PERSIST("persist", "Time from a write's start until a majority has it on disk"),
  PERSIST_FAILURES("persist.failures", "Writes that failed or were rejected"),
  DELIVERED("delivered.messages", "Messages that were given to entities on this node"),
  DELIVERY_WAIT("delivery.wait", "Time that the oldest message of a batch waited at the leader"),
  HELD("held.messages", "Messages that wait on this node for their shard's leader"),
  DROPPED("dropped.messages", "Messages that were dropped on their way to an entity"),
  ASK("ask", "Time from an ask on this node to its answer"),
  ASK_TIMEOUTS("ask.timeouts", "Asks that had no answer in time"),
  REFUSED_ASKS("refused.asks", "Asks that were not sent because of an overload"),
  ENTITIES("entities", "Entities in memory"),
  ENTITIES_FAILING("entities.failing", "Entities led here whose last recovery has failed"),
  SENDS("sends.waiting", "Durable sends that wait in the shards that are led here"),
  TIMERS("timers.waiting", "Durable timers, due or not, in the shards that are led here"),
  FAILING("deliveries.failing", "Sends and timers led here whose last attempt has failed"),
  OLDEST_DUE(
      "deliveries.oldest.due.seconds",
      "Time that the oldest send or timer led here has been due, or 0"),
  PROJECTION_LAG(
      "projection.lag.seconds", "Age of the oldest event after a projection's stored offset, or 0"),
  PROJECTION_WAITING("projection.waiting", "Events after a projection's stored offset, at least"),
  PROJECTION_OFFSET("projection.offset", "A projection's stored offset, rounded"),
  PROJECTION_PAUSED("projection.paused", "1 if a projection is paused, else 0"),
  PROJECTION_FAILING("projection.failing", "1 if a projection's last attempt has failed, else 0"),
  VIEW_READY("view.ready", "1 if a view has all its rows in the shards that are led here, else 0"),
  VIEW_LEFT("view.entities.left", "Entities led here whose rows a view still lacks, at least"),
  VIEW_FAILING("view.failing", "1 if the rows of an entity led here cannot be made, else 0"),
  ELECTIONS("elections", "Times that this node has become the leader of a shard"),
  LAG("replica.lag.entries", "Committed entries that a peer lacks in the shards that are led here"),
  SYNC("journal.sync", "Time to write and sync one batch of the journal"),
  NODES("nodes", "Nodes that are members or hold shards"),
  NODES_UNREACHABLE("nodes.unreachable", "Nodes that this one does not hear"),
  SHARDS("shards", "Shards of the store"),
  SHARDS_HELD("shards.held", "Shards that this node holds, or that are moving to it"),
  SHARDS_LED("shards.led", "Shards that this node leads"),
  SHARDS_MOVING("shards.moving", "Shards that are on their way to other nodes"),
  SHARDS_DEGRADED("shards.degraded", "Shards that are served but lack a replica"),
  SHARDS_UNAVAILABLE("shards.unavailable", "Shards that have no majority"),
  MOVES("shard.moves", "Moves of shards that this node has seen end"),
  DISK_FREE("disk.free.bytes", "Free space on the disk of the data directory"),
  DISK_SIZE("disk.size.bytes", "Size of the disk of the data directory"),
  DATA("data.bytes", "Size of the files in the data directory"),
  COMPACTION_DEBT(
      "compaction.debt.bytes", "Bytes that due compactions of the shards have to write"),
  PROBLEMS("health.problems", "Problems that this node's health names"),
  READY("ready", "1 if this node is ready, else 0"),
  BACKUP_AGE("backup.age.seconds", "Age of the last good backup; NaN if there was none");

  /** The tag that names the entity type. */
  public static final String TYPE = "type";

  private final String id;
  private final String description;

  Metric(String id, String description) {
    this.id = "troupe." + id;
    this.description = description;
  }

  /** Returns the meter's name. */
  public String id() {
    return id;
  }

  String description() {
    return description;
  }
}
