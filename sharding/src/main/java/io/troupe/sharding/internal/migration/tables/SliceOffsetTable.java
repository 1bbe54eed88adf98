package io.troupe.sharding.internal.migration.tables;

import io.troupe.sharding.internal.migration.tables.OffsetTable.Worker;
import io.troupe.sharding.internal.proto.store.Slices;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The offsets of {@code pekko-projection-r2dbc}. For the journal's events it keeps a row for each
 * id that a worker has handled lately. It reads any other offset, such as Troupe's, from a second
 * table, but only if the worker's slices have no such rows. So a cutover sets those rows aside,
 * under another name of the projection. All methods block.
 */
public record SliceOffsetTable(Table timestamps, Table others, R2dbcSettings settings) {
  private static final String ASIDE = "moved-to-troupe:";

  private static final Pattern RANGE = Pattern.compile("(?<!\\d)(\\d{1,4})-(\\d{1,4})$");
  private static final int LAST_SLICE = 1023;
  private static final String OF_WORKER = " WHERE projection_name = ? AND projection_key = ?";
  private static final String IN_SLICES =
      " NOT e.deleted AND e.entity_type = ? AND e.slice BETWEEN ? AND ?";

  /** Takes the events of {@link #listUnhandled}. */
  public interface UnhandledListener {
    /**
     * Takes the id of an event.
     *
     * @param isSkipped whether the worker has handled a later event
     * @param reachedMicros the worker's offset, since 1970
     */
    void found(String id, boolean isSkipped, long reachedMicros);
  }

  Watched watched() {
    return OffsetTable.watched(timestamps, "TRUE");
  }

  /** Returns whether the database has the table for Troupe's offsets. */
  public boolean takesOtherOffsets() {
    return others.exists();
  }

  /** Returns the workers that have offsets of the journal. */
  public List<Worker> workers() {
    return OffsetTable.workers(
        timestamps, "0 FROM {table} WHERE POSITION('" + ASIDE + "' IN projection_name) <> 1");
  }

  /** Returns the workers whose rows are set aside. */
  public List<Worker> workersAside() {
    return OffsetTable.workers(
            timestamps, "0 FROM {table} WHERE POSITION('" + ASIDE + "' IN projection_name) = 1")
        .stream()
        .map(it -> new Worker(it.projection().substring(ASIDE.length()), it.key(), 0))
        .toList();
  }

  /** Returns the workers that have an offset in the second table. */
  public List<Worker> workersOnTroupe() {
    return takesOtherOffsets() ? new OffsetTable(others).workers() : List.of();
  }

  /** Returns the entity types of the ids that a projection has handled in the journal. */
  public List<String> typesOf(String projection) {
    return texts(
        "SELECT DISTINCT split_part(persistence_id, '|', 1) FROM {table} WHERE projection_name IN"
            + " (?, ?)",
        projection,
        ASIDE + projection);
  }

  /** Returns all entity types of the journal. */
  public List<String> types() {
    return texts("SELECT DISTINCT entity_type FROM " + settings.table());
  }

  private List<String> texts(String query, Object... values) {
    return timestamps
        .database()
        .fetch(Database.Mode.READ, it -> it.texts(timestamps.sql(query), values));
  }

  /**
   * Lists some events that a projection has yet to handle. It finds one whose transaction has
   * committed late only when it backtracks. Its offset does not show whether it has; its rows do.
   */
  public void listUnhandled(String projection, Slices slices, int limit, UnhandledListener each) {
    timestamps.query(
        """
        WITH o AS (SELECT * FROM {table} WHERE projection_name = ? AND slice BETWEEN ? AND ?),
          w AS (SELECT MAX(timestamp_offset) AS reached FROM o)
        SELECT e.persistence_id, e.db_timestamp <= w.reached, (EXTRACT(EPOCH FROM w.reached) * 1000000)::bigint
        FROM %s e, w WHERE %s AND e.db_timestamp > w.reached - ?::interval
          AND NOT EXISTS (SELECT 1 FROM o WHERE o.persistence_id = e.persistence_id AND o.seq_nr >= e.seq_nr)
        ORDER BY e.db_timestamp LIMIT ?
        """
            .formatted(settings.table(), IN_SLICES),
        row -> each.found(row.text(1), row.flag(2), row.number(3)),
        projection,
        slices.getMin(),
        slices.getMax(),
        slices.getEntityType(),
        slices.getMin(),
        slices.getMax(),
        settings.backtrackingWindow().toMillis() + " milliseconds",
        limit);
  }

  /**
   * Has a worker go on from an offset of Troupe.
   *
   * @param offset 0 to have it begin at the beginning
   */
  public void moveIn(Worker worker, long offset) {
    timestamps.write(transaction -> {
      rename(transaction, worker, worker.projection(), ASIDE + worker.projection());
      if (offset > 0) {
        transaction.update(
            others.sql(
                "INSERT INTO {table} (projection_name, projection_key, current_offset,"
                    + " manifest, mergeable, last_updated) VALUES (?, ?, ?, 'SEQ', FALSE, ?)"),
            worker.projection(),
            worker.key(),
            Long.toString(offset),
            System.currentTimeMillis());
      }
    });
  }

  /**
   * Gives a worker its rows back.
   *
   * @param handled it gets the rows of a worker that has handled all events of these, too
   */
  public void moveBack(Worker worker, List<Slices> handled) {
    String sql =
        """
        WITH e AS (SELECT slice, persistence_id, seq_nr, db_timestamp FROM %s e WHERE %s)
        INSERT INTO {table} (projection_name, projection_key, slice, persistence_id, seq_nr, timestamp_offset, timestamp_consumed)
        SELECT DISTINCT ON (persistence_id) ?, ?, e.*, now() FROM e
        WHERE db_timestamp >= (SELECT MAX(db_timestamp) FROM e) - ?::interval
        ORDER BY persistence_id, seq_nr DESC ON CONFLICT DO NOTHING
        """
            .formatted(settings.table(), IN_SLICES);
    timestamps.write(transaction -> {
      rename(transaction, worker, ASIDE + worker.projection(), worker.projection());
      for (Slices slices : handled) {
        transaction.update(
            timestamps.sql(sql),
            slices.getEntityType(),
            slices.getMin(),
            slices.getMax(),
            worker.projection(),
            worker.key(),
            settings.timeWindow().toMillis() + " milliseconds");
      }
    });
  }

  private void rename(Transaction transaction, Worker worker, String from, String to) {
    transaction.update(
        others.sql("DELETE FROM {table}" + OF_WORKER), worker.projection(), worker.key());
    transaction.update(
        timestamps.sql("UPDATE {table} SET projection_name = ?" + OF_WORKER),
        to,
        from,
        worker.key());
  }

  /** Returns the slices that a worker's key ends with, as in {@code carts-0-255}. */
  public static Optional<Slices> rangeOf(Worker worker) {
    return Optional.of(RANGE.matcher(worker.key()))
        .filter(Matcher::find)
        .map(it ->
            Slices.newBuilder()
                .setMin(Integer.parseInt(it.group(1)))
                .setMax(Integer.parseInt(it.group(2)))
                .build());
  }

  /** Returns the events of some types that a worker reads; of all slices, if its key names none. */
  public static List<Slices> feedsOf(Worker worker, List<String> types) {
    Slices range = rangeOf(worker).orElse(Slices.newBuilder().setMax(LAST_SLICE).build());
    return types.stream().map(type -> range.toBuilder().setEntityType(type).build()).toList();
  }
}
