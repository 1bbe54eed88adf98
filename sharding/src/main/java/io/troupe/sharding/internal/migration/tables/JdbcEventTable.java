package io.troupe.sharding.internal.migration.tables;

import io.troupe.sharding.internal.migration.tables.EventTable.NewEvent;
import io.troupe.sharding.internal.proto.store.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** The tables of events and of tags in the current schema of {@code pekko-persistence-jdbc}. */
final class JdbcEventTable extends OrderedEventTable {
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
  String tagJoin(String ofOrdering) {
    return tagJoin() + (key.joinsByOrdering() ? tags.sql(" AND t.{eventId}") + ofOrdering : "");
  }

  @Override
  String tagColumn() {
    return tags.sql("t.{tag}");
  }

  @Override
  List<Watched> watched() {
    String ofEvent =
        table.sql(
            "SELECT e.{persistenceId}, e.{sequenceNumber} FROM {table} e WHERE e.{ordering} = ");
    String eventId = key.joinsByOrdering() ? tags.sql("{eventId}") : "";
    return List.of(
        table.watchedBy("sequenceNumber"),
        eventId.isEmpty()
            ? tags.watchedBy("sequenceNumber")
            : new Watched(
                tags.schema(), tags.name(), eventId, row -> ofEvent + row + "." + eventId));
  }

  @Override
  void insert(Transaction transaction, List<NewEvent> events, boolean isDeleted) {
    List<SortedMap<String, Object>> rows = new ArrayList<>();
    List<SortedMap<String, Object>> ofTags = new ArrayList<>();
    String ordering =
        table.sql(
            "(SELECT {ordering} FROM {table} WHERE {persistenceId} = ? AND {sequenceNumber} = ?)");
    for (NewEvent each : events) {
      Event event = each.record().getEvent();
      rows.add(rowOf(each, isDeleted));
      rows.getLast().put("writeTimestamp", event.getTimestamp());
      for (String tag : Set.copyOf(event.getTagsList())) {
        SortedMap<String, Object> row = new TreeMap<>(Map.of("tag", tag));
        if (key != TagKey.NUMBER) {
          row.put(
              "eventId", new Table.Expression(ordering, List.of(each.id(), event.getSequenceNr())));
        }
        if (key != TagKey.ORDERING) {
          row.putAll(Map.of("persistenceId", each.id(), "sequenceNumber", event.getSequenceNr()));
        }
        ofTags.add(row);
      }
    }
    table.insert(transaction, rows);
    tags.insert(transaction, ofTags);
  }
}
