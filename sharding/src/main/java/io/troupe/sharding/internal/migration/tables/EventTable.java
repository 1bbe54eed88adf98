package io.troupe.sharding.internal.migration.tables;

import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.proto.store.EventRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import org.apache.pekko.persistence.query.Offset;
import org.jspecify.annotations.Nullable;

/** The events of another journal, as its table has them. Thread-safe; all methods block. */
public abstract class EventTable {
  /** An event may turn up so long after its timestamp, as its transaction is still open. */
  static final Duration MAX_TRANSACTION = Duration.ofMinutes(5);

  /** Takes the rows of a {@link #scan}. */
  public interface PlaceListener {
    /**
     * Takes the place of an event, once for each of its tags.
     *
     * @param tag empty if the event is deleted, or if no query by tag gives it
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

  /** Takes the events of {@link #listSkipped}. */
  public interface SkipListener {
    /**
     * Takes the id of an event.
     *
     * @param reachedMicros the projection's offset, since 1970
     */
    void found(String projection, String id, long reachedMicros);
  }

  final Table table;

  EventTable(Table table) {
    this.table = table;
  }

  NameColumn ids() {
    return new NameColumn(table, "persistenceId");
  }

  /** Returns the column by which the plugin's queries find a tag. */
  abstract Optional<NameColumn> tags();

  /**
   * Lists the events that a projection by slices has not handled, although it has handled later
   * ones. Returns warnings.
   */
  public List<String> listSkipped(SkipListener each) {
    return List.of();
  }

  /** Returns the join that gives an event one row for each tag, or one row if it has none. */
  abstract String tagJoin();

  /** Returns the column of that join that has the tag. */
  abstract String tagColumn();

  /**
   * Scans the places of the events after an offset that an earlier scan has returned.
   *
   * @return an offset up to which no further event will turn up
   */
  public abstract long scan(long after, PlaceListener each);

  /** Lists each id with its highest number, or with 0 if its first row is gone. */
  public void listIds(ObjLongConsumer<String> each) {
    table.query(
        "SELECT {persistenceId}, MIN({sequenceNumber}), MAX({sequenceNumber}) FROM {table} e GROUP"
            + " BY {persistenceId}",
        row -> each.accept(row.text(1), row.number(2) == 1 ? row.number(3) : 0));
  }

  /** Lists the rows that mark a deletion, each with the number up to which that goes. */
  public void listDeletions(ObjLongConsumer<String> each) {
    table.query(
        "SELECT {persistenceId}, {sequenceNumber} FROM {table} e WHERE {deleted}",
        row -> each.accept(row.text(1), row.number(2)));
  }

  /** Returns the highest number of an id, deleted or not; 0 if it has no row. */
  public long highest(String id) {
    return table.number(
        "SELECT MAX({sequenceNumber}) FROM {table} e WHERE {persistenceId} = ?", id);
  }

  /** Reads all ids that have one of some beginnings, in one scan and as they are at one moment. */
  public void readAll(List<String> beginnings, RowListener each) {
    table
        .database()
        .readAtOneMoment(transaction ->
            read(
                transaction,
                Table.idBeginsWithOneOf(beginnings.size()),
                each,
                beginnings.toArray()));
  }

  /**
   * Reads the rows of an id from a number on, or its last row if that has a lower number.
   *
   * @return the number of the id's first event that is not deleted; 0 if there is none
   */
  public long readFrom(String id, long number, RowListener each) {
    String ofId = " FROM {table} e WHERE {persistenceId} = ?";
    long[] first = {0};
    table
        .database()
        .readAtOneMoment(transaction ->
            transaction.query(
                table.sql(
                    "SELECT (SELECT MIN({sequenceNumber})%1$s AND NOT {deleted}), (SELECT MAX({sequenceNumber})%1$s)"
                        .formatted(ofId)),
                bounds -> {
                  first[0] = bounds.number(1);
                  read(
                      transaction,
                      "e.{persistenceId} = ? AND e.{sequenceNumber} >= ?",
                      each,
                      id,
                      Math.min(number, bounds.number(2)));
                },
                id,
                id));
    return first[0];
  }

  private void read(Transaction transaction, String condition, RowListener each, Object... values) {
    JoinedRows rows = new JoinedRows(transaction, each);
    transaction.query(
        table.sql(
            ("SELECT e.{persistenceId}, e.{sequenceNumber}, %s, e.{deleted}, e.{ordering},"
                 + " e.{writer}, e.{writeTimestamp}, e.{adapterManifest}, %s, %s FROM {table} e %s"
                 + " WHERE %s ORDER BY 1, 2")
                .formatted(
                    tagColumn(),
                    Table.objectColumns("event"),
                    Table.objectColumns("meta"),
                    tagJoin(),
                    condition)),
        rows::add,
        values);
    rows.endEvent();
  }

  /** Makes one event of the rows that the join gives for its tags. */
  private final class JoinedRows {
    private final Transaction transaction;
    private final RowListener each;
    private final EventRecord.Builder record = EventRecord.newBuilder();
    private final Event.Builder event = Event.newBuilder();
    private @Nullable String id;
    private boolean isDeleted;

    private JoinedRows(Transaction transaction, RowListener each) {
      this.transaction = transaction;
      this.each = each;
    }

    private void add(Transaction.Row row) {
      if (row.number(2) != event.getSequenceNr() || !row.text(1).equals(id)) {
        endEvent();
        beginEvent(row);
      }
      String tag = row.text(3);
      if (!tag.isEmpty()) {
        event.addTags(tag);
      }
    }

    private void beginEvent(Transaction.Row row) {
      id = row.text(1);
      isDeleted = row.flag(4);
      record.setOffset(Math.max(0, row.number(5))).setWriter(row.text(6));
      long timestamp = row.number(7);
      event
          .clear()
          .setSequenceNr(row.number(2))
          .setManifest(row.text(8))
          .setTimestamp(timestamp > 0 ? timestamp : System.currentTimeMillis());
      if (!isDeleted) {
        table.object(transaction, row, "event", 9).ifPresent(event::setEvent);
        table.object(transaction, row, "meta", 13).ifPresent(event::setMetadata);
      }
    }

    private void endEvent() {
      if (id != null) {
        each.found(id, record.setEvent(event).build(), isDeleted);
      }
    }
  }
}
