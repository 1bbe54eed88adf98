package io.troupe.sharding.internal.migration.tables;

import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.migration.tables.Database.Mode;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import org.apache.pekko.persistence.query.Offset;
import org.jspecify.annotations.Nullable;

/** The events of another journal, as its table has them. Thread-safe; all methods block. */
public abstract class EventTable extends IdTable {
  /** Takes the places of events. */
  public interface PlaceListener {
    /**
     * Takes the place of an event that is not deleted, once for each of its tags.
     *
     * @param tag empty if no query by tag gives the event
     */
    void found(String id, long number, String tag, Offset offset);
  }

  /** Takes the rows of one id after those of another, each id's by ascending number. */
  public interface RowListener {
    /**
     * Takes a row.
     *
     * @param event its offset is its place in the table's order
     * @param isDeleted whether the row only keeps its number in use
     */
    void found(String id, EventRecord event, boolean isDeleted);
  }

  /**
   * The numbers of an id's first and last event that is not deleted, and of its last row. Each is 0
   * if there is none.
   */
  public record Bounds(long first, long last, long highest) {}

  /** An event with its persistence id. */
  public record NewEvent(String id, EventRecord record) {}

  EventTable(Table table) {
    super(table);
  }

  /** Returns the column by which the plugin's queries find a tag. */
  Optional<NameColumn> tags() {
    return Optional.empty();
  }

  /** Returns the join that gives an event one row for each tag, or one row if it has none. */
  abstract String tagJoin();

  /** Returns the column of that join that has the tag. */
  abstract String tagColumn();

  List<String> tagsIn(String column) {
    return column.isEmpty() ? List.of() : List.of(column);
  }

  /** Scans the places of the events after an ordering. */
  public abstract void scan(long after, PlaceListener each);

  /** Passes on the places of an event that was read, as a scan would. */
  public abstract void place(String id, EventRecord event, PlaceListener each);

  /** Inserts events with their tags. The database orders them as the list does. */
  abstract void insert(Transaction transaction, List<NewEvent> events, boolean isDeleted);

  /** Returns the columns that {@link #readContent} reads. */
  String contentColumns() {
    return "e.{writer}, e.{writeTimestamp}, e.{adapterManifest}, "
        + table.objectColumns("event")
        + ", "
        + table.objectColumns("meta");
  }

  /** Reads all of an event but its number, its tags and its offset, from the sixth column on. */
  void readContent(Transaction.Row row, EventRecord.Builder record) {
    Event.Builder event = record.setWriter(row.text(6)).getEventBuilder();
    event.setTimestamp(Math.max(0, row.number(7))).setManifest(row.text(8));
    table.object(row, "event", 9).ifPresent(event::setEvent);
    table.object(row, "meta", 13).ifPresent(event::setMetadata);
  }

  /** Returns the values of the columns that the current schemas of JDBC and R2DBC have alike. */
  static SortedMap<String, Object> rowOf(NewEvent added, boolean isDeleted) {
    Event event = added.record().getEvent();
    SortedMap<String, Object> row = Table.valuesOf("event", event.getEvent());
    if (event.hasMetadata()) {
      row.putAll(Table.valuesOf("meta", event.getMetadata()));
    }
    row.putAll(placeOf(added, isDeleted));
    row.putAll(
        Map.of("writer", added.record().getWriter(), "adapterManifest", event.getManifest()));
    return row;
  }

  /** Returns the values of the columns that all schemas have. */
  static Map<String, Object> placeOf(NewEvent added, boolean isDeleted) {
    long number = added.record().getEvent().getSequenceNr();
    return Map.of("persistenceId", added.id(), "sequenceNumber", number, "deleted", isDeleted);
  }

  /** Lists each id with its highest number, or with 0 if its first row is gone. */
  public void listIds(ObjLongConsumer<String> each) {
    table.query(
        "SELECT {persistenceId}, MIN({sequenceNumber}), MAX({sequenceNumber}) FROM {table} e GROUP"
            + " BY {persistenceId}",
        row -> each.accept(row.text(1), row.number(2) == 1 ? row.number(3) : 0));
  }

  public Bounds bounds(String id) {
    return table.database().fetch(Mode.READ, transaction -> bounds(transaction, id));
  }

  private Bounds bounds(Transaction transaction, String id) {
    List<Bounds> found = new ArrayList<>();
    String ofId = "({sequenceNumber}) FROM {table} e WHERE {persistenceId} = ?";
    transaction.query(
        table.sql(
            "SELECT (SELECT MIN%1$s AND NOT {deleted}), (SELECT MAX%1$s AND NOT {deleted}), (SELECT MAX%1$s)"
                .formatted(ofId)),
        row -> found.add(new Bounds(row.number(1), row.number(2), row.number(3))),
        id,
        id,
        id);
    return found.getFirst();
  }

  /** Returns how many events of an id are not deleted. */
  public long count(String id) {
    return table.number(
        "SELECT COUNT(*) FROM {table} e WHERE {persistenceId} = ? AND NOT {deleted}", id);
  }

  /** Reads all ids that have one of some beginnings, in one scan and as they are at one moment. */
  public void readAll(List<String> beginnings, RowListener each) {
    JoinedRows rows = new JoinedRows(each);
    table.queryPayloads(
        select(Table.idBeginsWithOneOf(beginnings.size())), rows::add, beginnings.toArray());
    rows.endEvent();
  }

  /** Reads the rows of an id between inclusive bounds, and returns its bounds at that moment. */
  public Bounds read(String id, long from, long to, RowListener each) {
    String query = select("e.{persistenceId} = ? AND e.{sequenceNumber} BETWEEN ? AND ?");
    Function<Transaction, Bounds> read =
        transaction -> {
          Bounds bounds = bounds(transaction, id);
          JoinedRows rows = new JoinedRows(each);
          transaction.query(table.sql(query), rows::add, id, from, to);
          rows.endEvent();
          return bounds;
        };
    return table.database().fetch(Mode.SNAPSHOT, read);
  }

  private String select(String condition) {
    return "SELECT e.{persistenceId}, e.{sequenceNumber}, %s, e.{deleted}, e.{ordering}, %s FROM {table} e %s WHERE %s ORDER BY 1, 2"
        .formatted(tagColumn(), contentColumns(), tagJoin(), condition);
  }

  /** Writes events with their tags, all or none. */
  public void append(List<NewEvent> events) {
    table.write(transaction -> insert(transaction, events, /* isDeleted= */ false));
  }

  /**
   * Deletes the events up to a number as the plugin does: the row with that number stays, marked as
   * deleted. Rows that an older plugin has only marked stay until an event is deleted.
   */
  public void deleteTo(String id, long number) {
    Table target = target(id);
    String rows = " WHERE {persistenceId} = ? AND {sequenceNumber}";
    table.write(transaction -> {
      Bounds bounds = bounds(transaction, id);
      if ((bounds.first() > 0 && bounds.first() <= number) || bounds.highest() < number) {
        transaction.update(target.sql("DELETE FROM {table}" + rows + " < ?"), id, number);
        transaction.update(
            target.sql("UPDATE {table} SET {deleted} = TRUE" + rows + " = ?"), id, number);
      }
      useUpTo(transaction, id, number);
    });
  }

  /** Has the numbers of an id go on after one, by an empty row that is marked as deleted. */
  public void useUpTo(String id, long number) {
    table.write(transaction -> useUpTo(transaction, id, number));
  }

  private void useUpTo(Transaction transaction, String id, long number) {
    if (bounds(transaction, id).highest() < number) {
      Event.Builder empty =
          Event.newBuilder()
              .setSequenceNr(number)
              .setTimestamp(System.currentTimeMillis())
              .setEvent(Serialized.newBuilder().setSerializerId(OwnStates.BYTES_SERIALIZER));
      NewEvent marker = new NewEvent(id, EventRecord.newBuilder().setEvent(empty).build());
      insert(transaction, List.of(marker), /* isDeleted= */ true);
    }
  }

  /** Makes one event of the rows that the join gives for its tags. */
  private final class JoinedRows {

    private final RowListener each;
    private final EventRecord.Builder record = EventRecord.newBuilder();
    private @Nullable String id;
    private boolean isDeleted;

    private JoinedRows(RowListener each) {
      this.each = each;
    }

    private void add(Transaction.Row row) {
      if (row.number(2) != record.getEventOrBuilder().getSequenceNr() || !row.text(1).equals(id)) {
        endEvent();
        id = row.text(1);
        isDeleted = row.flag(4);
        record
            .clear()
            .setOffset(Math.max(0, row.number(5)))
            .getEventBuilder()
            .setSequenceNr(row.number(2));
        if (!isDeleted) {
          readContent(row, record);
        }
      }
      record.getEventBuilder().addAllTags(tagsIn(row.text(3)));
    }

    private void endEvent() {
      if (id != null) {
        each.found(id, record.build(), isDeleted);
      }
    }
  }
}
