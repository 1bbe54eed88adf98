package io.troupe.sharding.internal.base;

import static io.troupe.sharding.ring.Finding.Severity.CRITICAL;
import static io.troupe.sharding.ring.Finding.Severity.INFO;
import static io.troupe.sharding.ring.Finding.Severity.WARNING;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.ring.Finding;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The codes of health's findings. Each has a section in {@code docs/operate/findings.md}. Users'
 * alerts name the codes, so a released constant is never renamed.
 */
public enum FindingCode {
  // Nodes and network
  NODE_DOWN(WARNING),
  NODE_UNREACHABLE(WARNING),
  LINK_CUT(WARNING),
  ARTERY_BLOCKED(WARNING),
  DIRECT_PORT_BLOCKED(WARNING),
  TLS_HANDSHAKE_FAILS(WARNING),
  CERTIFICATE_EXPIRES(WARNING),
  CERTIFICATE_EXPIRED(CRITICAL),
  CERTIFICATE_UNUSABLE(WARNING),
  CLUSTER_SPLIT(WARNING),
  CLUSTER_NOT_JOINED(WARNING),
  FOREIGN_NODE(WARNING),
  DUPLICATE_NODE_ID(WARNING),
  NODE_NOT_REPORTING(WARNING),
  CPU_STARVED(WARNING),
  STOP_WAITS(INFO),

  // Shards and replicas
  SHARDS_UNAVAILABLE(CRITICAL),
  RING_UNAVAILABLE(WARNING),
  FOUNDER_ALONE(WARNING),
  REPLICAS_STOPPED(WARNING),
  REPLICAS_FILLING(WARNING),
  REPLICAS_BEHIND(WARNING),
  COPIES_UNDER_WAY(WARNING),
  LOWERING_WAITS(WARNING),
  TOO_FEW_RACKS(WARNING),
  TOO_FEW_RING_VOTERS(WARNING),
  HAND_OVER_FAILS(WARNING),

  // Disks
  WRITES_MAY_BE_LOST(CRITICAL),
  REPLICAS_SET_ASIDE(CRITICAL),
  OLD_COPY(WARNING),
  DISK_LOST(WARNING),
  DISK_NOT_REPLACED(CRITICAL),
  GROUP_REPLICA_LOST(CRITICAL),
  GROUP_NOT_BEGUN(CRITICAL),
  DISK_LOW(WARNING),
  DISK_RESERVE(CRITICAL),
  DISK_FULL(CRITICAL),
  DISK_FAILS(CRITICAL),
  FILES_LOST(CRITICAL),
  STATE_DAMAGED(WARNING),
  LAST_COPY_DAMAGED(CRITICAL),
  ERASURE_INCOMPLETE(WARNING),
  ENGINE_CHANGING(INFO),

  // Backups
  BACKUP_FAILED(WARNING),
  BACKUP_OVERDUE(WARNING),
  BACKUP_DAMAGED(WARNING),
  RESTORE_AWAITED(WARNING),

  // Migrations
  STORE_CLOSED(WARNING),
  MIGRATION_BEHIND(WARNING),
  DATABASE_DIFFERS(CRITICAL),
  OLD_NODE_RUNS(CRITICAL),
  READER_BEHIND(WARNING),

  // The application and its settings
  ENTITIES_FAIL(WARNING),
  ENTITIES_DO_NOT_STOP(WARNING),
  TYPES_MISSING(WARNING),
  DELIVERY_OVERDUE(WARNING),
  CALLS_PAUSED(INFO),
  PROJECTION_HOLDS_DISK(WARNING),
  RESTORED_CALLS_PAUSED(CRITICAL),
  VIEW_CLOSED(WARNING),
  VIEW_INCOMPLETE(WARNING),
  WORKERS_WAIT(WARNING),
  WORKERS_FAIL(WARNING),
  PARTLY_SWITCHED(CRITICAL),

  // Only the doctor reports these, from NO_BACKUP to SETTINGS_DIFFER
  NO_BACKUP(WARNING),
  NO_BACKUP_SCHEDULE(WARNING),
  UNSAFE_FILE_SYSTEM(CRITICAL),
  TOO_FEW_OPEN_FILES(WARNING),
  NO_EXIT_JVM(WARNING),
  SERIAL_COLLECTOR(WARNING),
  TOO_MANY_CORES(WARNING),
  TOO_LITTLE_MEMORY(WARNING),
  SETTINGS_DIFFER(WARNING),

  /** A check that has thrown, or a trouble that has no code of its own. */
  OTHER(WARNING);

  private final String code = name().toLowerCase(Locale.ROOT).replace('_', '-');
  private final Finding.Severity severity;

  FindingCode(Finding.Severity severity) {
    this.severity = severity;
  }

  /** Returns the codes that only the doctor reports. */
  public static Set<FindingCode> onlyOfDoctor() {
    return EnumSet.range(NO_BACKUP, SETTINGS_DIFFER);
  }

  public String code() {
    return code;
  }

  public Finding.Severity severity() {
    return severity;
  }

  public boolean isOf(Finding finding) {
    return code.equals(finding.code());
  }

  /** Returns a finding about the node that reports it. */
  public Finding of(String summary, String remedy) {
    return of(List.of(), summary, remedy);
  }

  public Finding of(List<NodeId> nodes, String summary, String remedy) {
    return new Finding(code, severity, nodes, summary, remedy);
  }
}
