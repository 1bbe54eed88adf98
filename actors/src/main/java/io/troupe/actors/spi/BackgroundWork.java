package io.troupe.actors.spi;

/**
 * The kinds of work for which no caller waits. Each takes its turns from the node's {@link Pace}.
 */
public enum BackgroundWork {
  /** A page of a query or a projection that has not reached the end. */
  QUERIES,
  /**
   * The recovery of one entity for the build of a view, or a command that builds or drops a view.
   */
  VIEWS,
  /** The start of a few remembered entities. */
  REMEMBERED_ENTITIES,
  /**
   * A few timers that are overdue or part of a flood, and retries of outbox messages and timers
   * that keep failing.
   */
  DELIVERIES,
  /** A page of a backup or an export, or a few entities for exported tables. */
  BACKUPS,
  /** One id or one command of an import, or of a copy job from or to other plugins. */
  COPIES,
  /** The recovery of one entity for a search or a rehearsal, or a page that counts a backlog. */
  SEARCHES,
  /** The removal of some erased or deleted events, or of some rows of an erased entity. */
  PURGES,
  /** A page of receipts that expire. */
  EXPIRY,
  /** A piece of the snapshot that a replica receives. */
  REPLICAS,
  /** The search for damage in one file. */
  SCANS
}
