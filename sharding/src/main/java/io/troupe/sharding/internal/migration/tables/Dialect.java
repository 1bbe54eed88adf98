package io.troupe.sharding.internal.migration.tables;

import io.troupe.sharding.internal.migration.tables.Database.Mode;
import java.util.List;
import java.util.Optional;

/**
 * The SQL of a {@link ChangeLog} in one product. A session that writes for Troupe says so in a
 * variable, and the triggers then do nothing.
 */
sealed interface Dialect permits PostgresDialect, MariaDbDialect {
  /** The database ends the transaction of a worker that is paused, and so frees its locks. */
  int MAX_IDLE_SECONDS = 30;

  /** The old cluster's writes queue up behind a statement that waits for its lock. */
  int MAX_LOCK_SECONDS = 3;

  /** The name of the constraint, which a writer reads in its error. */
  String FENCE = "fenced_as_the_data_has_moved_to_troupe";

  String OLD_OFFSET = "the projection has moved to Troupe: stop this node of the old cluster";

  static Optional<Dialect> of(String product) {
    return switch (product) {
      case "PostgreSQL" -> Optional.of(new PostgresDialect());
      case "MariaDB" -> Optional.of(new MariaDbDialect());
      default -> Optional.empty();
    };
  }

  /** Returns what begins a transaction. It lifts the server's limits of time. */
  List<String> begin(Mode mode, int version);

  /** Returns the end of a query that keeps others from changing its rows. */
  String shareLock();

  /**
   * Returns what comes first in the installation, and makes the table of changes and the counter.
   */
  List<String> create(Transaction transaction, Watched first);

  /** Returns the triggers that run an INSERT, of which this has the beginning, for each change. */
  List<String> note(Watched watched, String insert);

  /** Returns the triggers that refuse and count a row, if the condition holds, too. */
  List<String> refuse(Watched offsets, String condition, String counter);

  /** Returns what gives this session's user all that the migration later changes or drops. */
  List<String> grant(Transaction transaction, Watched first, List<Watched> all);

  /** Returns what drops the triggers of a table. */
  List<String> drop(Watched watched);

  /** Returns a text that changes if a table can have changed unseen; empty without triggers. */
  String fingerprint(Transaction transaction, Watched watched);

  /** Returns what has a table refuse all new rows, once its open writers have ended. */
  String fence(String changes);

  boolean isFenced(Transaction transaction, Watched first);

  /** Returns the query of how often a counter has been raised. */
  String countOf(String counter);

  /** Describes the sessions that may hold a lock on one of these tables. */
  List<String> lockHolders(Transaction transaction, List<String> tables);
}
