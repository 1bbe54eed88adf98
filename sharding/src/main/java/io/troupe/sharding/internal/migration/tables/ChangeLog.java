package io.troupe.sharding.internal.migration.tables;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.base.PluginKind;
import io.troupe.sharding.internal.migration.tables.Database.Mode;
import io.troupe.sharding.internal.migration.tables.DatabaseFailure.Cause;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.migration.DatabaseMark;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tables and triggers that a migration keeps in the database of one plugin. Triggers note each
 * changed id in a table of changes, in the writer's transaction. The fence is a constraint by which
 * that table refuses all rows, and so all writers. A table with one row has the {@link
 * DatabaseMark}.
 *
 * <p>After {@link #take}, each transaction on the plugin's tables fails unless the mark is as this
 * object has left it. One thread calls it; all methods block.
 */
public final class ChangeLog {
  public static final String FOLLOWING = "following";
  public static final String CUT_OVER = "cut-over";
  private static final String COMPLETE = "complete";

  /** The last round of a worker may raise the counter twice more. */
  private static final int MAX_ATTEMPTS = 4;

  static final String MARK = "_mark";
  static final String CHANGES = "_changes";
  static final String REFUSALS = "_refusals";

  private static final String IS_OWN = " WHERE migration = ? AND worker = ? AND counter = ?";

  /**
   * A row of the table of changes. Rows of the id from this sequence number on may have changed.
   */
  public record Change(long row, String id, long number) {}

  private final PluginKind kind;
  private final Database database;
  private final Dialect dialect;
  private final List<Watched> tables;
  private final List<Watched> offsets;
  private final Watched first;
  private volatile DatabaseMark own = DatabaseMark.getDefaultInstance();

  ChangeLog(PluginKind kind, Database database, List<Watched> tables, List<Watched> offsets) {
    this.kind = kind;
    this.database = database;
    this.dialect = database.dialect().orElseThrow();
    this.tables = tables;
    this.offsets = offsets;
    this.first = tables.getFirst();
  }

  public PluginKind kind() {
    return kind;
  }

  public String pluginId() {
    return database.pluginId();
  }

  /** Returns the mark as this object has left it. */
  public DatabaseMark own() {
    return own;
  }

  /** Returns the mark; the default instance if the database has none. */
  public DatabaseMark read() {
    DatabaseMark.Builder mark = DatabaseMark.newBuilder();
    try {
      database.run(
          Mode.READ,
          transaction -> {
            transaction.query(
                "SELECT migration, phase, worker, counter, (%s) FROM %s"
                    .formatted(dialect.countOf(first.own(REFUSALS)), first.own(MARK)),
                row ->
                    mark.setMigration(row.number(1))
                        .setPhase(row.text(2))
                        .setWorker(row.number(3))
                        .setCounter(row.number(4))
                        .setRefusedOffsets(row.number(5)));
            List<String> prints =
                all().stream().map(it -> dialect.fingerprint(transaction, it)).toList();
            mark.setIsFenced(dialect.isFenced(transaction, first))
                .setFingerprint(
                    prints.contains("") ? "" : String.join(" ", prints.subList(0, tables.size())));
          });
      return mark.build();
    } catch (DatabaseFailure failure) {
      if (failure.is(Cause.NO_TABLE)) {
        return DatabaseMark.getDefaultInstance();
      }
      throw failure;
    }
  }

  private List<Watched> all() {
    return Stream.concat(tables.stream(), offsets.stream()).toList();
  }

  /**
   * Makes the tables and the triggers. It waits for the open transactions, which none would see.
   */
  public void install() {
    namingLockHolders(() ->
        database.run(Mode.OWN, transaction -> transaction.execute(installation(transaction))));
  }

  /** Returns the SQL by which a user with more rights installs all for this one. */
  public List<String> installation() {
    List<String> script = new ArrayList<>(List.of("BEGIN"));
    database.run(
        Mode.READ,
        transaction -> {
          script.addAll(installation(transaction));
          script.addAll(dialect.grant(transaction, first, all()));
        });
    script.add("COMMIT");
    return script;
  }

  private List<String> installation(Transaction transaction) {
    String mark = first.own(MARK);
    List<String> sql = new ArrayList<>(dialect.create(transaction, first));
    sql.add(
        "CREATE TABLE IF NOT EXISTS %s (id INT PRIMARY KEY, migration BIGINT, phase TEXT, worker BIGINT, counter BIGINT, left_workers TEXT)"
            .formatted(mark));
    sql.add(
        "INSERT INTO %1$s SELECT 1, 0, '%2$s', 0, 0, '' WHERE NOT EXISTS (SELECT 1 FROM %1$s)"
            .formatted(mark, FOLLOWING));
    String insert =
        "INSERT INTO %s (persistence_id, sequence_number)".formatted(first.own(CHANGES));
    tables.forEach(table -> sql.addAll(dialect.note(table, insert)));
    for (Watched table : offsets) {
      String hasMoved =
          "EXISTS (SELECT 1 FROM %s WHERE phase = '%s' AND POSITION(CONCAT('<', %s, '>') IN left_workers) = 0)"
              .formatted(mark, CUT_OVER, table.key());
      sql.addAll(dialect.refuse(table, hasMoved, first.own(REFUSALS)));
    }
    return sql;
  }

  /** Returns the SQL that leaves nothing of the migration. */
  public List<String> removal() {
    List<String> sql = new ArrayList<>();
    all().forEach(table -> sql.addAll(dialect.drop(table)));
    sql.add("DROP TABLE IF EXISTS " + first.own(CHANGES) + ", " + first.own(MARK));
    sql.add("DROP SEQUENCE IF EXISTS " + first.own(REFUSALS));
    return sql;
  }

  public void remove() {
    changeOwn(transaction -> transaction.execute(removal()));
  }

  /** Takes the mark that was just read. From now on, the transactions of a former worker fail. */
  public void take(DatabaseMark read, long migration, long worker) {
    own = read;
    database.guardBy(this::requireOwn);
    database.run(
        Mode.OWN,
        transaction -> update(transaction, "migration = " + migration + ", worker = " + worker));
    own = read.toBuilder().setMigration(migration).setWorker(worker).build();
  }

  private void requireOwn(Transaction transaction, Mode mode) {
    String lock = mode == Mode.READ || mode == Mode.SNAPSHOT ? "" : dialect.shareLock();
    requireOne(transaction.number("SELECT 1 FROM " + first.own(MARK) + IS_OWN + lock, keyOfOwn()));
  }

  private void update(Transaction transaction, String assignments) {
    requireOne(
        transaction.update(
            "UPDATE " + first.own(MARK) + " SET " + assignments + IS_OWN, keyOfOwn()));
  }

  private Object[] keyOfOwn() {
    DatabaseMark mark = own;
    return new Object[] {mark.getMigration(), mark.getWorker(), mark.getCounter()};
  }

  private void requireOne(long rows) {
    if (rows != 1) {
      throw new DatabaseFailure(
          "the database of " + pluginId() + " has gone back, or has another worker",
          Cause.OTHER,
          null);
    }
  }

  /**
   * Runs a round. When this returns, any copy of the database that has the new counter has all that
   * the round has read or written (I94). The first raise tells this server from an earlier one that
   * still answers. The second is in a transaction that was open throughout, which a restart or a
   * failover would have ended.
   */
  public void during(Runnable round) {
    raiseAfter(() -> {});
    raiseAfter(round);
  }

  private void raiseAfter(Runnable work) {
    database.run(
        Mode.OPEN,
        transaction -> {
          work.run();
          update(transaction, "counter = counter + 1");
        });
    own = own.toBuilder().setCounter(own.getCounter() + 1).build();
  }

  /** Returns the oldest changes. One that commits late is simply found by a later call. */
  public List<Change> changes(int limit) {
    List<Change> found = new ArrayList<>();
    database.read(transaction ->
        transaction.query(
            "SELECT id, persistence_id, sequence_number FROM %s ORDER BY id LIMIT %s"
                .formatted(first.own(CHANGES), limit),
            row -> found.add(new Change(row.number(1), row.text(2), row.number(3)))));
    return found;
  }

  /** Deletes exactly these rows. A range would also have those that have committed late. */
  public void delete(List<Change> changes) {
    if (!changes.isEmpty()) {
      database.write(transaction ->
          transaction.updateAll(
              "DELETE FROM " + first.own(CHANGES) + " WHERE id = ?",
              changes.stream().map(it -> new Object[] {it.row()}).toList()));
    }
  }

  /**
   * Notes a phase. All but {@link #FOLLOWING} have the fence, which waits for the open writers.
   *
   * @param leftWorkers may go on storing offsets of the database
   */
  public void enter(String phase, Collection<String> leftWorkers) {
    boolean fences = !phase.equals(FOLLOWING);
    changeOwn(transaction -> {
      transaction.update(
          "UPDATE " + first.own(MARK) + " SET phase = ?, left_workers = ?",
          phase,
          leftWorkers.stream().map(it -> "<" + it + ">").collect(Collectors.joining()));
      if (fences != dialect.isFenced(transaction, first)) {
        String lift = "ALTER TABLE " + first.own(CHANGES) + " DROP CONSTRAINT " + Dialect.FENCE;
        transaction.execute(List.of(fences ? dialect.fence(first.own(CHANGES)) : lift));
      }
      if (phase.equals(
          COMPLETE)) { // the database gets no further event that an old node could read
        offsets.forEach(table -> transaction.execute(dialect.drop(table)));
      }
    });
    own = own.toBuilder().setPhase(phase).setIsFenced(fences).build();
  }

  /** Notes the end of a migration that has this mark, and fences its last worker. */
  public void complete(long migration, long worker) {
    for (int attempts = 0; !own.getPhase().equals(COMPLETE); attempts++) {
      DatabaseMark mark = read();
      try {
        requireOne(mark.getMigration() == migration ? 1 : 0);
        take(mark, migration, worker);
        enter(COMPLETE, List.of());
      } catch (DatabaseFailure failure) {
        if (attempts == MAX_ATTEMPTS - 1) {
          throw failure;
        }
      }
    }
  }

  private void changeOwn(Consumer<Transaction> work) {
    namingLockHolders(() -> database.guarded(Mode.OWN, work));
  }

  private void namingLockHolders(Runnable work) {
    try {
      work.run();
    } catch (DatabaseFailure failure) {
      if (!failure.is(Cause.LOCK_TIMEOUT)) {
        throw failure;
      }
      List<String> names =
          Stream.concat(Stream.of(first.own(CHANGES)), all().stream().map(Watched::table)).toList();
      List<String> holders = new ArrayList<>();
      try {
        database.run(
            Mode.READ, transaction -> holders.addAll(dialect.lockHolders(transaction, names)));
      } catch (DatabaseFailure _) {
        holders.add("this user may not see which");
      }
      throw new Refusal(
          "an open transaction holds a lock on the tables of %s (%s): let it end, or end it, and repeat the step"
              .formatted(pluginId(), Printable.of(String.join("; ", holders))));
    }
  }
}
