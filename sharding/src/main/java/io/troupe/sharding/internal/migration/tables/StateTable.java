package io.troupe.sharding.internal.migration.tables;

import io.troupe.sharding.internal.proto.store.StateRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The durable states of another plugin, as its table has them. Thread-safe; all methods block. */
public final class StateTable {
  private final Table table;

  StateTable(Table table) {
    this.table = table;
  }

  NameColumn ids() {
    return new NameColumn(table, "persistenceId");
  }

  NameColumn tags() {
    return new NameColumn(table, "tag");
  }

  /** Lists each id with a record that has only the tag and the timestamp. */
  public void list(BiConsumer<String, StateRecord> each) {
    table.query(
        "SELECT {persistenceId}, {tag}, {stateTimestamp} FROM {table} e",
        row ->
            each.accept(
                row.text(1),
                StateRecord.newBuilder().setTag(row.text(2)).setTimestamp(row.number(3)).build()));
  }

  public boolean exists() {
    return table.exists();
  }

  /** Returns the greatest offset in JDBC's table. */
  public long lastOffset() {
    return table.number("SELECT MAX({globalOffset}) FROM {table} e");
  }

  /**
   * Lists the ids in JDBC's table between two offsets, of which the second is inclusive. Each
   * record has only the revision and the timestamp.
   */
  public void listChanges(long after, long to, BiConsumer<String, StateRecord> each) {
    table.query(
        "SELECT {persistenceId}, {revision}, {stateTimestamp} FROM {table} e WHERE {globalOffset} >"
            + " ? AND {globalOffset} <= ?",
        row ->
            each.accept(
                row.text(1),
                StateRecord.newBuilder()
                    .setRevision(row.number(2))
                    .setTimestamp(row.number(3))
                    .build()),
        after,
        to);
  }

  /** Reads the states of all ids that have one of some beginnings, in one scan. */
  public void readAll(List<String> beginnings, BiConsumer<String, StateRecord> each) {
    readWhere(Table.idBeginsWithOneOf(beginnings.size()), each, beginnings.toArray());
  }

  /** Returns the state of an id, which may be a deleted one. */
  public Optional<StateRecord> read(String id) {
    List<StateRecord> found = new ArrayList<>();
    readWhere("{persistenceId} = ?", (same, state) -> found.add(state), id);
    return found.stream().findFirst();
  }

  private void readWhere(String condition, BiConsumer<String, StateRecord> each, Object... values) {
    String query =
        "SELECT {persistenceId}, {revision}, {tag}, {stateTimestamp}, %s FROM {table} e WHERE %s"
            .formatted(Table.objectColumns("state"), condition);
    table
        .database()
        .readAtOneMoment(transaction ->
            transaction.query(
                table.sql(query),
                row -> each.accept(row.text(1), stateIn(transaction, row)),
                values));
  }

  private StateRecord stateIn(Transaction transaction, Transaction.Row row) {
    StateRecord.Builder state =
        StateRecord.newBuilder()
            .setRevision(row.number(2))
            .setTag(row.text(3))
            .setTimestamp(Math.max(0, row.number(4)));
    table.object(transaction, row, "state", 5).ifPresent(state::setState);
    return state.build();
  }

  /**
   * Replaces a lower revision, and gives the state the next offset. A deleted state leaves no row.
   * Returns false, and changes nothing, if the row has no lower revision or lies beyond an offset.
   */
  public boolean save(String id, StateRecord state, long lastOffset) {
    Map<String, Object> row = Table.valuesOf("state", state.getState());
    row.put("tag", state.getTag());
    row.values().removeIf(""::equals); // the plugin stores NULL for an empty tag or manifest
    row.put("persistenceId", id);
    row.put("revision", state.getRevision());
    row.put("stateTimestamp", state.getTimestamp());
    boolean[] isFree = {false};
    table
        .database()
        .run(transaction -> {
          transaction.update(
              table.sql(
                  "DELETE FROM {table} WHERE {persistenceId} = ? AND {revision} < ? AND"
                      + " {globalOffset} <= ?"),
              id,
              state.getRevision(),
              lastOffset);
          isFree[0] =
              transaction.number(
                      table.sql("SELECT COUNT(*) FROM {table} e WHERE {persistenceId} = ?"), id)
                  == 0;
          if (isFree[0] && state.hasState()) {
            table.insert(transaction, row);
          }
        });
    return isFree[0];
  }
}
