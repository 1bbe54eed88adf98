package io.troupe.sharding.internal.migration.tables;

import java.util.ArrayList;
import io.troupe.sharding.internal.proto.store.Event;
import java.util.List;
import io.troupe.sharding.internal.migration.tables.EventTable.NewEvent;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** The tables of events and of tags in the current schema of {@code pekko-persistence-jdbc}. */
final class JdbcEventTable extends OrderedEventTable {
  /** The columns by which a row of the tag table names its event. */
  enum TagKey {
    ORDERING,
    /** The table has both kinds of columns, and older rows have only the ordering. */
    ORDERING_AND_NUMBER,
    /** Each row has the persistence id and the sequence number, and the plugin writes both kinds. */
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
            : tags.sql("t.{persistenceId}") + " = e.{persistenceId} AND " + tags.sql("t.{sequenceNumber}") + " = e.{sequenceNumber}");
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
    String ofEvent = table.sql("SELECT e.{persistenceId}, e.{sequenceNumber} FROM {table} e WHERE e.{ordering} = ");
    String eventId = key.joinsByOrdering() ? tags.sql("{eventId}") : "";
    return List.of(
        table.watchedBy("sequenceNumber"),
        eventId.isEmpty()
            ? tags.watchedBy("sequenceNumber")
            : new Watched(tags.schema(), tags.name(), eventId, row -> ofEvent + row + "." + eventId));
  }

  /** Each tag takes the ordering, or the id and the number, or all three, from the event's row. */
  @Override
  void insert(Transaction transaction, List<NewEvent> events, boolean isDeleted) {
    List<SortedMap<String, Object>> rows = new ArrayList<>();
    List<Object[]> ofTags = new ArrayList<>();
    for (NewEvent each : events) {
      Event event = each.record().getEvent();
      rows.add(rowOf(each, isDeleted));
      rows.getLast().put("writeTimestamp", event.getTimestamp());
      Set.copyOf(event.getTagsList()).forEach(tag -> ofTags.add(new Object[] {tag, each.id(), event.getSequenceNr()}));
    }
    table.insert(transaction, rows);
    String number = key == TagKey.ORDERING ? "" : ", {persistenceId}, {sequenceNumber}";
    boolean hasOrdering = key != TagKey.NUMBER;
    transaction.updateAll(
        tags.sql("INSERT INTO {table} ({tag}%s%s) ".formatted(hasOrdering ? ", {eventId}" : "", number))
            + table.sql(
                "SELECT ?%s%s FROM {table} WHERE {persistenceId} = ? AND {sequenceNumber} = ?"
                    .formatted(hasOrdering ? ", {ordering}" : "", number)),
        ofTags);
  }
}
