package io.troupe.sharding.internal.migration.tables;

import io.troupe.sharding.internal.migration.tables.EventTable.PlaceListener;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.pekko.persistence.query.Offset;

/** The events of {@code pekko-persistence-jdbc}, whose orderings are the offsets of its queries. */
public abstract class OrderedEventTable extends EventTable {
  /** Bounds the memory of a driver that loads a whole result, as MySQL's does. */
  private static final long ORDERINGS_IN_PAGE = 50_000;

  OrderedEventTable(Table table) {
    super(table);
  }

  /** Returns the join of the tags for the events whose orderings fit a condition. */
  String tagJoin(String ofOrdering) {
    return tagJoin();
  }

  @Override
  public void scan(long after, PlaceListener each) {
    scan(after, lastOrdering(), each, () -> true);
  }

  /** Scans the events in their order, up to and including an ordering, while that is wanted. */
  public void scan(long after, long end, PlaceListener each, BooleanSupplier isWanted) {
    for (long next = after; next < end && isWanted.getAsBoolean(); next += ORDERINGS_IN_PAGE - 1) {
      next = table.number("SELECT MIN({ordering}) FROM {table} WHERE {ordering} > " + next);
      if (next == 0) {
        return;
      }
      String between = " BETWEEN " + next + " AND " + Math.min(end, next + ORDERINGS_IN_PAGE - 1);
      table.query(
          "SELECT e.{ordering}, e.{persistenceId}, e.{sequenceNumber}, e.{deleted}, %s FROM {table} e %s WHERE e.{ordering}%s ORDER BY 1"
              .formatted(tagColumn(), tagJoin(between), between),
          row -> {
            if (!row.flag(4)) {
              place(row.text(2), row.number(3), tagsIn(row.text(5)), row.number(1), each);
            }
          });
    }
  }

  @Override
  public void place(String id, EventRecord event, PlaceListener each) {
    Event stored = event.getEvent();
    place(id, stored.getSequenceNr(), stored.getTagsList(), event.getOffset(), each);
  }

  private static void place(
      String id, long number, List<String> tags, long ordering, PlaceListener each) {
    (tags.isEmpty() ? List.of("") : tags)
        .forEach(tag -> each.found(id, number, tag, Offset.sequence(ordering)));
  }

  /** Returns the greatest ordering; 0 if there is no row. */
  public long lastOrdering() {
    return table.number("SELECT MAX({ordering}) FROM {table}");
  }
}
