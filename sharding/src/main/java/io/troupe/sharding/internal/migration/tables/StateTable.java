package io.troupe.sharding.internal.migration.tables;

import io.troupe.sharding.internal.proto.store.StateRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiConsumer;

/** The durable states of another plugin, as its table has them. Thread-safe; all methods block. */
public class StateTable extends IdTable {

  StateTable(Table table) {
    super(table);
  }

  @Override
  List<Watched> watched() {
    return List.of(table.watchedBy("revision"));
  }

  public NameColumn tags() {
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
            .formatted(table.objectColumns("state"), condition);
    table.queryPayloads(query, row -> each.accept(row.text(1), stateIn(row)), values);
  }

  private StateRecord stateIn(Transaction.Row row) {
    StateRecord.Builder state =
        StateRecord.newBuilder()
            .setRevision(row.number(2))
            .setTag(row.text(3))
            .setTimestamp(Math.max(0, row.number(4)));
    table.object(row, "state", 5).ifPresent(state::setState);
    return state.build();
  }

  /** Returns the values of all columns but the id and the revision; empty if there is no row. */
  Optional<SortedMap<String, Object>> rowOf(String id, StateRecord state) {
    SortedMap<String, Object> row = Table.valuesOf("state", state.getState());
    row.putAll(Map.of("tag", state.getTag(), "stateTimestamp", state.getTimestamp()));
    row.values().removeIf(""::equals); // the plugin stores NULL for an empty tag or manifest
    return Optional.of(row).filter(_ -> state.hasState());
  }

  /** Replaces a lower revision, and gives the state the next offset. */
  public void save(String id, StateRecord state) {
    Table target = target(id);
    table.write(transaction -> {
      transaction.update(
          target.sql("DELETE FROM {table} WHERE {persistenceId} = ? AND {revision} < ?"),
          id,
          state.getRevision());
      rowOf(id, state)
          .ifPresent(row -> {
            row.putAll(Map.of("persistenceId", id, "revision", state.getRevision()));
            target.insert(transaction, List.of(row));
          });
    });
  }
}
