package io.troupe.sharding.internal.migration.tables;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.persistence.query.Offset;

/** The table of events of {@code pekko-persistence-r2dbc}. Its order is that of its timestamps. */
final class R2dbcEventTable extends EventTable {
  /**
   * Finds, for each worker and type, the ids with an event shortly before the worker's offset for
   * which its projection has no row.
   */
  @SuppressWarnings("InlineFormatString") // too long to stand in the call
  private static final String SKIPPED =
      """
      SELECT DISTINCT w.projection_name, e.{persistenceId}, (EXTRACT(EPOCH FROM w.reached) * 1000000)::bigint
      FROM (SELECT projection_name, split_part(persistence_id, '|', 1) AS entity_type,
              MAX(timestamp_offset) AS reached FROM %1$s GROUP BY 1, 2, projection_key) w
      JOIN {table} e ON split_part(e.{persistenceId}, '|', 1) = w.entity_type
        AND e.db_timestamp <= w.reached AND e.db_timestamp > w.reached - ?::interval
      WHERE NOT e.{deleted} AND NOT EXISTS (SELECT 1 FROM %1$s o WHERE o.projection_name = w.projection_name
        AND o.persistence_id = e.{persistenceId} AND o.seq_nr >= e.{sequenceNumber})
      """;

  private final R2dbcSettings settings;

  R2dbcEventTable(Table table, R2dbcSettings settings) {
    super(table);
    this.settings = settings;
  }

  @Override
  Optional<NameColumn> tags() {
    return Optional.empty();
  }

  /**
   * A projection finds an event whose transaction has committed late only when it backtracks, some
   * seconds later. Its offset does not show whether it has, but the rows of its offset store do.
   */
  @Override
  public List<String> listSkipped(SkipListener each) {
    Optional<String> offsets =
        settings.offsetTables().stream().filter(this::isReadable).findFirst();
    offsets.ifPresent(name ->
        table.query(
            SKIPPED.formatted(name),
            row -> each.found(row.text(1), row.text(2), row.number(3)),
            settings.backtrackingWindow().toMillis() + " milliseconds"));
    return offsets.isEmpty() && settings.hasOffsetStore()
        ? List.of(
            "the offsets of projections cannot be read in the journal's database: let projections"
                + " by slices run for a minute after the last event, so that they find late events")
        : List.of();
  }

  private boolean isReadable(String name) {
    return table.number(
            "SELECT COUNT(*) FROM pg_class WHERE oid = to_regclass(?) AND has_table_privilege(oid,"
                + " 'SELECT')",
            name)
        > 0;
  }

  @Override
  String tagJoin() {
    return "LEFT JOIN LATERAL unnest(e.tags) t(tag) ON TRUE";
  }

  @Override
  String tagColumn() {
    return "t.tag";
  }

  /**
   * Gives the events in any order, each with the offset that a query by slices gives it, and a
   * deleted one with none. A scan begins and ends at microseconds since 1970.
   */
  @Override
  public long scan(long after, PlaceListener each) {
    long nowSeconds = table.number("SELECT EXTRACT(EPOCH FROM now())::bigint");
    long settled = TimeUnit.SECONDS.toMicros(nowSeconds - MAX_TRANSACTION.toSeconds());
    long[] newest = {after};
    table.query(
        "SELECT {persistenceId}, {sequenceNumber}, {ordering}, {deleted} FROM {table} e WHERE"
            + " db_timestamp > ?::timestamptz",
        row -> {
          long micros = row.number(3);
          newest[0] = Math.max(newest[0], micros);
          each.found(
              row.text(1),
              row.number(2),
              "",
              row.flag(4) ? Offset.noOffset() : Offset.timestamp(timeOf(micros)));
        },
        timeOf(after).toString());
    return Math.min(newest[0], settled);
  }

  private static Instant timeOf(long micros) {
    return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
  }
}
