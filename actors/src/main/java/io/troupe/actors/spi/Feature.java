package io.troupe.actors.spi;

/**
 * The messages, commands and formats that wait for {@link Compatibility#NEWEST}, because the latest
 * release does not understand them. A constant goes when its level becomes {@link
 * Compatibility#OLDEST}. Only levels are stored and sent, so the names of features are free.
 */
public enum Feature {
  /** Bulk connections and {@link BulkCalls}; a state is sent before its length is known. */
  BULK,

  /** The ring group keeps the key of the audit trail, and backups carry it. */
  AUDIT_KEY,

  /**
   * In a new chain of timers, outbox messages and calls, a key follows from names, not from places.
   */
  KEYS_BY_NAME,

  /** The store keeps deleted events for projections, and notes which projections use event keys. */
  RETENTION_FOR_PROJECTIONS,

  /** A node looks for the marker of a scheduled backup in its own directory. */
  BACKUP_MARKERS,

  /** A shard refuses what an import or a copy job writes for an erased id. */
  UNLESS_ERASED,

  /** An export has version 7, in which each payload has a checksum. */
  EXPORT_7,

  /** The rows of a view name the digest of their function, and a new digest makes them again. */
  VIEW_DIGESTS,

  /** A node stops the entities that have recovered the ids which another node has imported. */
  STOPS_AFTER_IMPORTS,
  /** A shard refuses the writes of a migration's former worker, and lets a worker remove an id. */
  MIGRATION_FENCE,

  /** The snapshots of shards, and backups, carry events in packed blocks. */
  EVENT_BLOCKS,

  /** A node reads a view for another node, in all shards that it leads. */
  VIEW_BATCHES;

  /** Returns whether a level, such as that of a peer or a message, has this feature. */
  public boolean isIn(int level) {
    return level >= Compatibility.NEWEST;
  }
}
