package io.troupe.sharding.internal.migration.tables;

import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.apache.pekko.persistence.query.Offset;

/** The tables of events and of tags of {@code pekko-persistence-jdbc}. */
public final class JdbcEventTable extends EventTable {
  /** Bounds the memory of a driver that loads a whole result, as MySQL's does. */
  private static final long ORDERINGS_IN_PAGE = 50_000;

  /** The columns by which a row of the tag table names its event. */
  enum TagKey {
    ORDERING,
    /** The table has both kinds of columns, and older rows have only the ordering. */
    ORDERING_AND_NUMBER,
    /**
     * Each row has the persistence id and the sequence number, and the plugin writes both kinds.
     */
    NUMBER_AND_ORDERING,
    NUMBER;

    private boolean joinsByOrdering() {
      return this == ORDERING || this == ORDERING_AND_NUMBER;
    }
  }

  private final Table tags;
  private final TagKey key;

  JdbcEventTable(Table events, Table tags, TagKey key) {
    super(events);
    this.tags = tags;
    this.key = key;
  }

  @Override
  Optional<NameColumn> tags() {
    return Optional.of(new NameColumn(tags, "tag"));
  }

  @Override
  String tagJoin() {
    return tags.sql("LEFT JOIN {table} t ON ")
        + (key.joinsByOrdering()
            ? tags.sql("t.{eventId}") + " = e.{ordering}"
            : tags.sql("t.{persistenceId}")
                + " = e.{persistenceId} AND "
                + tags.sql("t.{sequenceNumber}")
                + " = e.{sequenceNumber}");
  }

  @Override
  String tagColumn() {
    return tags.sql("t.{tag}");
  }

  /** Goes by ordering. A gap before a recent event may be a transaction that commits later. */
  @Override
  public long scan(long after, PlaceListener each) {
    long settled = System.currentTimeMillis() - MAX_TRANSACTION.toMillis();
    long[] last = {after};
    long[] complete = {after};
    long end = extreme("MAX", after);
    for (long next = extreme("MIN", after); next > 0 && next <= end; ) {
      long to = Math.min(end, next + ORDERINGS_IN_PAGE);
      table.query(
          placesBetween(next, to),
          row -> {
            long ordering = row.number(1);
            boolean isNext = complete[0] == last[0] && ordering <= last[0] + 1;
            complete[0] = isNext || row.number(4) < settled ? ordering : complete[0];
            last[0] = ordering;
            each.found(
                row.text(2),
                row.number(3),
                row.flag(5) ? "" : row.text(6),
                Offset.sequence(ordering));
          });
      next = extreme("MIN", to);
    }
    return complete[0];
  }

  /** Returns the greatest ordering; 0 if there is no row. */
  public long lastOrdering() {
    return extreme("MAX", 0);
  }

  /** Returns the least or the greatest ordering beyond one; 0 if there is none. */
  private long extreme(String function, long after) {
    return table.number(
        "SELECT %s({ordering}) FROM {table} WHERE {ordering} > %s".formatted(function, after));
  }

  /** Both bounds are inclusive. */
  private String placesBetween(long from, long to) {
    String between = " BETWEEN " + from + " AND " + to;
    return ("SELECT e.{ordering}, e.{persistenceId}, e.{sequenceNumber}, e.{writeTimestamp},"
            + " e.{deleted}, %s FROM {table} e %s%s WHERE e.{ordering}%s ORDER BY 1")
        .formatted(
            tagColumn(),
            tagJoin(),
            key.joinsByOrdering() ? tags.sql(" AND t.{eventId}") + between : "",
            between);
  }

  /** Returns how many events of an id are not deleted. */
  public long count(String id) {
    return table.number(
        "SELECT COUNT(*) FROM {table} WHERE {persistenceId} = ? AND NOT {deleted}", id);
  }

  /** An event with its persistence id. */
  public record NewEvent(String id, EventRecord record) {}

  /**
   * Writes events with their tags, all or none. The database gives them their orderings, in the
   * order of the list.
   */
  public void append(List<NewEvent> events) {
    table
        .database()
        .run(transaction -> {
          table.insertAll(
              transaction,
              events.stream()
                  .map(it -> rowOf(it.id(), it.record(), /* isDeleted= */ false))
                  .toList());
          insertTags(transaction, events);
        });
  }

  private static SortedMap<String, Object> rowOf(String id, EventRecord record, boolean isDeleted) {
    Event event = record.getEvent();
    SortedMap<String, Object> row = Table.valuesOf("event", event.getEvent());
    if (event.hasMetadata()) {
      row.putAll(Table.valuesOf("meta", event.getMetadata()));
    }
    row.put("persistenceId", id);
    row.put("sequenceNumber", event.getSequenceNr());
    row.put("deleted", isDeleted);
    row.put("writer", record.getWriter());
    row.put("writeTimestamp", event.getTimestamp());
    row.put("adapterManifest", event.getManifest());
    return row;
  }

  /** Each row takes the ordering, or the id and the number, or all three, from the event's row. */
  private void insertTags(Transaction transaction, List<NewEvent> events) {
    List<Object[]> rows = new ArrayList<>();
    for (NewEvent each : events) {
      Event event = each.record().getEvent();
      Set.copyOf(event.getTagsList())
          .forEach(tag -> rows.add(new Object[] {tag, each.id(), event.getSequenceNr()}));
    }
    if (rows.isEmpty()) {
      return;
    }
    String number = key == TagKey.ORDERING ? "" : ", {persistenceId}, {sequenceNumber}";
    boolean hasOrdering = key != TagKey.NUMBER;
    transaction.updateAll(
        tags.sql(
                "INSERT INTO {table} ({tag}%s%s) "
                    .formatted(hasOrdering ? ", {eventId}" : "", number))
            + table.sql(
                "SELECT ?%s%s FROM {table} WHERE {persistenceId} = ? AND {sequenceNumber} = ?"
                    .formatted(hasOrdering ? ", {ordering}" : "", number)),
        rows);
  }

  /**
   * Deletes the events up to a number as the plugin does: the row with that number stays, marked as
   * deleted, so that the numbers go on. If there is no such row, an empty one is written.
   */
  public void deleteTo(String id, long number) {
    String rows = " WHERE {persistenceId} = ? AND {sequenceNumber}";
    table
        .database()
        .run(transaction -> {
          transaction.update(table.sql("DELETE FROM {table}" + rows + " < ?"), id, number);
          transaction.update(
              table.sql("UPDATE {table} SET {deleted} = TRUE" + rows + " = ? AND NOT {deleted}"),
              id,
              number);
          if (transaction.number(
                  table.sql("SELECT COUNT(*) FROM {table}" + rows + " = ?"), id, number)
              == 0) {
            Event.Builder empty =
                Event.newBuilder()
                    .setSequenceNr(number)
                    .setTimestamp(System.currentTimeMillis())
                    .setEvent(Serialized.newBuilder().setSerializerId(OwnStates.BYTES_SERIALIZER));
            table.insert(
                transaction,
                rowOf(id, EventRecord.newBuilder().setEvent(empty).build(), /* isDeleted= */ true));
          }
        });
  }
}
