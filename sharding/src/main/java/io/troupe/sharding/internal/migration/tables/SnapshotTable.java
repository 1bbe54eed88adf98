package io.troupe.sharding.internal.migration.tables;

import io.troupe.sharding.internal.proto.store.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.ObjLongConsumer;

/** The snapshots of another plugin, as its table has them. Thread-safe; all methods block. */
public final class SnapshotTable {
  private static final String DELETE =
      "DELETE FROM {table} WHERE {persistenceId} = ? AND {sequenceNumber}";

  private final Table table;

  SnapshotTable(Table table) {
    this.table = table;
  }

  NameColumn ids() {
    return new NameColumn(table, "persistenceId");
  }

  /** Reads the newest snapshot of all ids that have one of some beginnings, in one scan. */
  public void readNewest(List<String> beginnings, BiConsumer<String, Snapshot> each) {
    read(Table.idBeginsWithOneOf(beginnings.size()), each, beginnings.toArray());
  }

  /** Lists each snapshot, with a number that changes when the snapshot is replaced. */
  public void listVersions(ObjLongConsumer<String> each) {
    table.query(
        "SELECT {persistenceId}, {sequenceNumber}, {created} FROM {table} e",
        row -> each.accept(row.text(1), 31 * row.number(3) + row.number(2)));
  }

  /** Returns whether any id with this beginning has a snapshot. */
  public boolean hasAny(String beginning) {
    return table.number(
            "SELECT 1 FROM {table} e WHERE " + Table.idBeginsWithOneOf(1) + " LIMIT 1", beginning)
        > 0;
  }

  /** Returns the newest snapshot of an id up to a number. */
  public Optional<Snapshot> newest(String id, long upTo) {
    List<Snapshot> found = new ArrayList<>();
    read(
        "{persistenceId} = ? AND {sequenceNumber} <= ?",
        (same, snapshot) -> found.add(snapshot),
        id,
        upTo);
    return found.stream().findFirst();
  }

  private void read(String condition, BiConsumer<String, Snapshot> each, Object... values) {
    String query =
        """
        SELECT e.{persistenceId}, e.{sequenceNumber}, e.{created}, %s, %s
        FROM (SELECT {persistenceId} AS owner_id, MAX({sequenceNumber}) AS newest
              FROM {table} e WHERE %s GROUP BY {persistenceId}) n
        JOIN {table} e ON e.{persistenceId} = n.owner_id AND e.{sequenceNumber} = n.newest
        """
            .formatted(Table.objectColumns("snapshot"), Table.objectColumns("meta"), condition);
    table
        .database()
        .readAtOneMoment(transaction ->
            transaction.query(
                table.sql(query),
                row -> each.accept(row.text(1), snapshotIn(transaction, row)),
                values));
  }

  private Snapshot snapshotIn(Transaction transaction, Transaction.Row row) {
    Snapshot.Builder snapshot =
        Snapshot.newBuilder().setSequenceNr(row.number(2)).setTimestamp(Math.max(0, row.number(3)));
    table.object(transaction, row, "snapshot", 4).ifPresent(snapshot::setState);
    table.object(transaction, row, "meta", 8).ifPresent(snapshot::setMetadata);
    return snapshot.build();
  }

  /** Replaces a snapshot with the same number. */
  public void save(String id, Snapshot snapshot) {
    Map<String, Object> row = Table.valuesOf("snapshot", snapshot.getState());
    if (snapshot.hasMetadata()) {
      row.putAll(Table.valuesOf("meta", snapshot.getMetadata()));
    }
    row.put("persistenceId", id);
    row.put("sequenceNumber", snapshot.getSequenceNr());
    row.put("created", snapshot.getTimestamp());
    table
        .database()
        .run(transaction -> {
          transaction.update(table.sql(DELETE + " = ?"), id, snapshot.getSequenceNr());
          table.insert(transaction, row);
        });
  }

  /** Deletes the snapshots before a number, but for those that were saved before a time. */
  public void deleteBefore(String id, long number, long savedSinceMillis) {
    String delete = table.sql(DELETE + " < ? AND {created} >= ?");
    table.database().run(transaction -> transaction.update(delete, id, number, savedSinceMillis));
  }

  public void deleteAfter(String id, long number) {
    table.database().run(transaction -> transaction.update(table.sql(DELETE + " > ?"), id, number));
  }
}
