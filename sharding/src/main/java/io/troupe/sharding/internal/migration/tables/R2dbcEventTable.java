package io.troupe.sharding.internal.migration.tables;

import io.troupe.sharding.internal.migration.tables.EventTable.NewEvent;
import io.troupe.sharding.internal.migration.tables.EventTable.PlaceListener;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.apache.pekko.persistence.query.Offset;

/** The table of events of {@code pekko-persistence-r2dbc}. Its order is that of its timestamps. */
final class R2dbcEventTable extends EventTable {
  private final R2dbcTables tables;
  private final R2dbcSettings settings;

  R2dbcEventTable(Table table, R2dbcTables tables, R2dbcSettings settings) {
    super(table);
    this.tables = tables;
    this.settings = settings;
  }

  /** Returns the offsets of projections by slices, if this user can read them in this database. */
  public Optional<SliceOffsetTable> sliceOffsets() {
    String isReadable =
        "SELECT COUNT(*) FROM pg_class WHERE oid = to_regclass(?) AND has_table_privilege(oid,"
            + " 'SELECT')";
    return settings.offsetTables().stream()
        .filter(name -> table.number(isReadable, name) > 0)
        .findFirst()
        .map(name ->
            new SliceOffsetTable(
                tables.named(name), tables.named(settings.otherOffsetTable(name)), settings));
  }

  @Override
  String tagJoin() {
    return "LEFT JOIN LATERAL unnest(e.tags) t(tag) ON TRUE";
  }

  @Override
  String tagColumn() {
    return "t.tag";
  }

  @Override
  Table target(String id) {
    return tables.tableOf(id);
  }

  /** Gives the events in any order, each with the offset that a query by slices gives it. */
  @Override
  public void scan(long after, PlaceListener each) {
    table.query(
        "SELECT {persistenceId}, {sequenceNumber}, {ordering} FROM {table} e WHERE NOT {deleted}"
            + " AND {ordering} > ?",
        row -> each.found(row.text(1), row.number(2), "", offsetOf(row.number(3))),
        after);
  }

  @Override
  public void place(String id, EventRecord event, PlaceListener each) {
    each.found(id, event.getEvent().getSequenceNr(), "", offsetOf(event.getOffset()));
  }

  private static Offset offsetOf(long micros) {
    return Offset.timestamp(Instant.EPOCH.plus(micros, ChronoUnit.MICROS));
  }

  @Override
  void insert(Transaction transaction, List<NewEvent> events, boolean isDeleted) {
    List<SortedMap<String, Object>> rows = new ArrayList<>();
    for (NewEvent it : events) {
      SortedMap<String, Object> row = tables.completed(it.id(), "event", rowOf(it, isDeleted));
      rows.add(R2dbcTables.stamped(row, it.record().getEvent().getTagsList()));
    }
    target("").insert(transaction, rows);
  }
}
