package io.troupe.actors.spi;

/**
 * The kinds of work for which no caller waits. Each takes its turns from the node's {@link Pace}.
 */
public enum BackgroundWork {
  /** A page of a query or a projection that has not reached the end. */
  QUERIES(1),
  /**
   * The recovery of one entity for the build of a view, or a command that builds or drops a view.
   */
  VIEWS(4),
  /** The start of a few remembered entities. */
  REMEMBERED_ENTITIES(1),
  /** A few timers that are overdue or part of a flood, and retries of sends and timers that keep failing. */
  DELIVERIES(1),
  /** A page of a backup or an export. */
  BACKUPS(1),
  /** One id or one command of an import, or of a copy from or to other plugins. */
  COPIES(8),
  /** The recovery of one entity for a search or a rehearsal, or a page that counts a backlog. */
  SEARCHES(4),
  /** The removal of some erased or deleted events, or of some rows of an erased entity. */
  PURGES(1),
  /** A page of receipts that expire. */
  EXPIRY(1),
  /** A piece of the snapshot that fills a replica. */
  REPLICAS(1),
  /** The search for damage in one file. */
  SCANS(1);

  private final int stepsInTurn;

  /**
   * @param stepsInTurn how many steps share a turn, because they are small or mostly wait; it
   *     divides {@link Pace#PARTS_OF_TURN}
   */
  BackgroundWork(int stepsInTurn) {
    this.stepsInTurn = stepsInTurn;
  }

  int partsOfStep() {
    return Pace.PARTS_OF_TURN / stepsInTurn;
  }
}
