package io.troupe.management.internal.metrics;

import java.util.List;

/** The meters, with their names in Micrometer's form. The source of docs/reference/metrics.md. */
public enum Metric {
  PERSISTED(
      "persisted.events",
      Kind.COUNTER,
      "Events and changes of durable states that the plugins stored",
      "type"),
  PERSIST(
      "persist",
      Kind.HISTOGRAM,
      "Time from a write's start until a majority has it on disk",
      "type"),
  PERSIST_FAILURES("persist.failures", Kind.COUNTER, "Writes that failed or were rejected", "type"),
  DELIVERED(
      "delivered.messages",
      Kind.COUNTER,
      "Messages that were given to entities on this node",
      "type"),
  DELIVERY_WAIT(
      "delivery.wait",
      Kind.HISTOGRAM,
      "Time that the oldest message of a batch waited at the leader",
      "type"),
  HELD(
      "held.messages",
      Kind.GAUGE,
      "Messages that wait on this node for their shard's leader",
      "type"),
  DROPPED(
      "dropped.messages",
      Kind.COUNTER,
      "Messages to entities that this node dropped, and as (other) replies to asks. Not those that"
          + " Artery or a mailbox drops",
      "type"),
  ASK("ask", Kind.HISTOGRAM, "Time from an EntityRef.ask on this node to its answer", "type"),
  ASK_TIMEOUTS(
      "ask.timeouts", Kind.COUNTER, "Asks that had no answer in time, or were interrupted", "type"),
  REFUSED_ASKS(
      "refused.asks", Kind.COUNTER, "Asks that were not sent because of an overload", "type"),
  ENTITIES("entities", Kind.GAUGE, "Entities in memory", "type"),
  ENTITIES_FAILING(
      "entities.failing", Kind.GAUGE, "Entities led here whose last recovery has failed", "type"),
  SENDS("sends.waiting", Kind.GAUGE, "Outbox messages that wait in the shards that are led here"),
  TIMERS(
      "timers.waiting", Kind.GAUGE, "Durable timers, due or not, in the shards that are led here"),
  FAILING(
      "deliveries.failing",
      Kind.GAUGE,
      "Outbox messages, timers and calls led here whose last attempt has failed, or that are"
          + " stashed"),
  OLDEST_DUE(
      "deliveries.oldest.due.seconds",
      Kind.GAUGE,
      "Time that the oldest outbox message, timer or call led here has been due, or 0"),
  CALLS("calls.waiting", Kind.GAUGE, "Durable calls in the shards that are led here", "kind"),
  CALLS_FAILING(
      "calls.failing", Kind.GAUGE, "Calls led here whose last attempt has failed", "kind"),
  CALLS_PAUSED(
      "calls.paused", Kind.GAUGE, "1 if the calls are paused in a shard led here, else 0", "kind"),
  CALL_ATTEMPT("call.attempt", Kind.HISTOGRAM, "Time of an attempt of a call on this node", "kind"),
  CALL_FAILURES(
      "call.failures",
      Kind.COUNTER,
      "Attempts that brought neither a result nor a final failure",
      "kind"),
  CALLS_FAILED("calls.failed", Kind.COUNTER, "Calls that ended with a final failure", "kind"),
  CALLS_GIVEN_UP("calls.given.up", Kind.COUNTER, "Calls that ended with an unknown effect", "kind"),
  PROJECTION_LAG(
      "projection.lag.seconds",
      Kind.GAUGE,
      "Age of the oldest event after a projection's stored offset, or 0; NaN if it is not known",
      "projection",
      "key"),
  PROJECTION_WAITING(
      "projection.waiting",
      Kind.GAUGE,
      "Events after a projection's stored offset, at least",
      "projection",
      "key"),
  PROJECTION_OFFSET(
      "projection.offset",
      Kind.GAUGE,
      "A projection's stored offset, rounded",
      "projection",
      "key"),
  PROJECTION_PAUSED(
      "projection.paused", Kind.GAUGE, "1 if a projection is paused, else 0", "projection", "key"),
  PROJECTION_FAILING(
      "projection.failing",
      Kind.GAUGE,
      "1 if a projection's last attempt has failed, else 0",
      "projection",
      "key"),
  VIEW_READY(
      "view.ready",
      Kind.GAUGE,
      "1 if a view has all its rows in the shards that are led here, else 0",
      "view"),
  VIEW_LEFT(
      "view.entities.left",
      Kind.GAUGE,
      "Entities led here whose rows a view still lacks, at least",
      "view"),
  VIEW_FAILING(
      "view.failing",
      Kind.GAUGE,
      "1 if the rows of an entity led here cannot be made, else 0",
      "view"),
  ELECTIONS(
      "elections",
      Kind.COUNTER,
      "Times that this node became a shard's leader, also by a leadership transfer"),
  LAG(
      "replica.lag.entries",
      Kind.GAUGE,
      "Committed entries that the peer has not acknowledged, in the shards that this node leads."
          + " For a peer that has not answered a leader, those since its election",
      "peer"),
  SYNC("journal.sync", Kind.HISTOGRAM, "Time to write and sync a batch of the embedded journal"),
  NODES("nodes", Kind.GAUGE, "Nodes that are members or hold shards"),
  NODES_UNREACHABLE("nodes.unreachable", Kind.GAUGE, "Nodes that this one does not hear"),
  SHARDS("shards", Kind.GAUGE, "Shards of the store"),
  SHARDS_HELD("shards.held", Kind.GAUGE, "Shards that this node holds, or that are moving to it"),
  SHARDS_LED("shards.led", Kind.GAUGE, "Shards that this node leads"),
  SHARDS_MOVING("shards.moving", Kind.GAUGE, "Shards that are on their way to other nodes"),
  SHARDS_DEGRADED(
      "shards.degraded", Kind.GAUGE, "Served shards with a replica that is away, behind or faulty"),
  SHARDS_UNAVAILABLE(
      "shards.unavailable",
      Kind.GAUGE,
      "Shards that have no majority or stay without a leader, as this node sees it"),
  MOVES("shard.moves", Kind.COUNTER, "Moves in the cluster that this node has seen end"),
  DISK_FREE("disk.free.bytes", Kind.GAUGE, "Free space on the disk of the data directory"),
  DISK_SIZE("disk.size.bytes", Kind.GAUGE, "Size of the disk of the data directory"),
  DATA("data.bytes", Kind.GAUGE, "Size of the files in the data directory"),
  CERTIFICATE_LEFT(
      "certificate.remaining.seconds",
      Kind.GAUGE,
      "Time until a certificate of this node expires, on any port, or an issuer in its"
          + " chain; NaN without TLS"),
  COMPACTION_DEBT(
      "compaction.debt.bytes",
      Kind.GAUGE,
      "About how much the engine must write to catch up with the shards' writes. If it never"
          + " returns to 0, writers are slowed down"),
  BACKGROUND_WAITING(
      "background.waiting",
      Kind.GAUGE,
      "Steps of background work that wait for their turn on this node",
      "work"),
  BACKGROUND_STEPS(
      "background.steps",
      Kind.COUNTER,
      "Steps of background work that have got a turn on this node",
      "work"),
  MIGRATION_LAG(
      "migration.lag.seconds",
      Kind.GAUGE,
      "How far the side of a migration that follows is behind the other; NaN if none follows"),
  PROBLEMS("health.problems", Kind.GAUGE, "Problems that this node's health names"),
  FINDINGS(
      "health.findings", Kind.GAUGE, "Findings that this node's health names", "code", "severity"),
  DOCTOR_FINDINGS(
      "doctor.findings",
      Kind.GAUGE,
      "Findings of troupe doctor in the whole cluster that are not accepted; up to a minute old",
      "code",
      "severity"),
  DOCTOR_UNCHECKED(
      "doctor.unchecked",
      Kind.GAUGE,
      "Checks of troupe doctor that could not look, and are not accepted; NaN before its first"
          + " result"),
  READY("ready", Kind.GAUGE, "1 if this node is ready, else 0"),
  BACKUP_AGE(
      "backup.age.seconds",
      Kind.GAUGE,
      "Age of the cluster's last good backup; NaN if none is known");

  /** The tag that names the entity type. */
  public static final String TYPE = "type";

  /** The type of a metric in Prometheus. */
  public enum Kind {
    COUNTER,
    GAUGE,
    HISTOGRAM
  }

  private final String id;
  private final Kind kind;
  private final String description;

  @SuppressWarnings("ImmutableEnumChecker") // made by List.of
  private final List<String> labels;

  Metric(String id, Kind kind, String description, String... labels) {
    this.id = "troupe." + id;
    this.kind = kind;
    this.description = description;
    this.labels = List.of(labels);
  }

  /** Returns the meter's name. */
  public String id() {
    return id;
  }

  public Kind kind() {
    return kind;
  }

  /** Returns the keys of the meter's tags, beside {@code node}. */
  public List<String> labels() {
    return labels;
  }

  public String description() {
    return description;
  }
}
