package io.troupe.sharding.internal.mover.tables;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.persistence.query.Offset;

/** The table of events of {@code pekko-persistence-r2dbc}. Its order is that of its timestamps. */
final class R2dbcEventTable extends EventTable {
  R2dbcEventTable(Table table) {
    super(table);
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
