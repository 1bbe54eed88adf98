package io.troupe.sharding.internal.migration.tables;

import io.troupe.sharding.internal.proto.store.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiConsumer;

/** The snapshots of another plugin, as its table has them. Thread-safe; all methods block. */
public class SnapshotTable extends IdTable {
  SnapshotTable(Table table) {
    super(table);
  }

  /** Returns the columns that {@link #readContent} reads. */
  String contentColumns() {
    return table.objectColumns("snapshot") + ", " + table.objectColumns("meta");
  }

  /** Reads the state and the metadata, from the fourth column on. */
  void readContent(Transaction.Row row, Snapshot.Builder snapshot) {
    table.object(row, "snapshot", 4).ifPresent(snapshot::setState);
    table.object(row, "meta", 8).ifPresent(snapshot::setMetadata);
  }

  /** Returns the values of all columns but the id, the number and the time. */
  SortedMap<String, Object> rowOf(String id, Snapshot snapshot) {
    SortedMap<String, Object> row = Table.valuesOf("snapshot", snapshot.getState());
    if (snapshot.hasMetadata()) {
      row.putAll(Table.valuesOf("meta", snapshot.getMetadata()));
    }
    return row;
  }

  /** Returns whether the table has room for one snapshot of each id. */
  boolean keepsOnlyOne() {
    return false;
  }

  /** Reads the newest snapshot of all ids that have one of some beginnings, in one scan. */
  public void readNewest(List<String> beginnings, BiConsumer<String, Snapshot> each) {
    read(Table.idBeginsWithOneOf(beginnings.size()), each, beginnings.toArray());
  }

  /** Returns the newest snapshot of an id up to a number. */
  public Optional<Snapshot> newest(String id, long upTo) {
    List<Snapshot> found = new ArrayList<>();
    read(
        "{persistenceId} = ? AND {sequenceNumber} <= ?",
        (_, snapshot) -> found.add(snapshot),
        id,
        upTo);
    return found.stream().findFirst();
  }

  private void read(String condition, BiConsumer<String, Snapshot> each, Object... values) {
    String query =
        """
        SELECT e.{persistenceId}, e.{sequenceNumber}, e.{created}, %s
        FROM (SELECT {persistenceId} AS owner_id, MAX({sequenceNumber}) AS newest
          FROM {table} e WHERE %s GROUP BY {persistenceId}) n
        JOIN {table} e ON e.{persistenceId} = n.owner_id AND e.{sequenceNumber} = n.newest
        """
            .formatted(contentColumns(), condition);
    table.queryPayloads(
        query,
        row -> {
          Snapshot.Builder snapshot = Snapshot.newBuilder().setSequenceNr(row.number(2));
          readContent(row, snapshot.setTimestamp(Math.max(0, row.number(3))));
          each.accept(row.text(1), snapshot.build());
        },
        values);
  }

  /** Replaces a snapshot with the same number. */
  public void save(String id, Snapshot snapshot) {
    long number = snapshot.getSequenceNr();
    SortedMap<String, Object> row = rowOf(id, snapshot);
    row.putAll(
        Map.of("persistenceId", id, "sequenceNumber", number, "created", snapshot.getTimestamp()));
    table.write(transaction -> {
      delete(transaction, id, keepsOnlyOne() ? ">= 0" : "= " + number);
      target(id).insert(transaction, List.of(row));
    });
  }

  /** Deletes the snapshots before a number, but for those that were saved before a time. */
  public void deleteBefore(String id, long number, long savedSinceMillis) {
    table.write(transaction ->
        delete(transaction, id, "< " + number + " AND {created} >= " + savedSinceMillis));
  }

  public void deleteAfter(String id, long number) {
    table.write(transaction -> delete(transaction, id, "> " + number));
  }

  private void delete(Transaction transaction, String id, String ofNumber) {
    transaction.update(
        target(id)
            .sql("DELETE FROM {table} WHERE {persistenceId} = ? AND {sequenceNumber} " + ofNumber),
        id);
  }
}
