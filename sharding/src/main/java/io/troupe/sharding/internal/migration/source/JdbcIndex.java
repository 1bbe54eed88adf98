package io.troupe.sharding.internal.migration.source;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.migration.tables.EventTable;
import io.troupe.sharding.internal.migration.tables.NameColumn;
import io.troupe.sharding.internal.migration.tables.StateTable;
import io.troupe.sharding.internal.migration.tables.Tables;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.Sequence;

/**
 * The index that the {@link Tables} of a database give. A plugin's queries leave out ids whose
 * events are all deleted and states without a tag, and cannot list tags. What another plugin, or
 * another DAO, holds is left to another index.
 */
final class JdbcIndex implements SourceIndex {
  private final Tables tables;
  private final SourceIndex others;
  private final CopySource source;

  JdbcIndex(Tables tables, CopySource source, SourceIndex others) {
    this.tables = tables;
    this.others = others;
    this.source = source;
  }

  private Optional<EventTable> journal() {
    return tables.events(Tables.Use.LISTING);
  }

  private Optional<StateTable> states() {
    return tables.states(Tables.Use.LISTING);
  }

  @Override
  public void listEvents(ObjLongConsumer<String> each) {
    journal().ifPresentOrElse(table -> table.listIds(each), () -> listWithoutNumbers(each));
  }

  private void listWithoutNumbers(ObjLongConsumer<String> each) {
    tables
        .eventIds()
        .ifPresentOrElse(ids -> ids.list(id -> each.accept(id, 0)), () -> others.listEvents(each));
  }

  @Override
  public boolean listSnapshots(Consumer<String> each) {
    Optional<NameColumn> snapshots = tables.snapshotIds();
    snapshots.ifPresent(ids -> ids.list(each));
    return snapshots.isPresent() || others.listSnapshots(each);
  }

  @Override
  public void listStates(StateListener each) {
    states()
        .ifPresentOrElse(
            table ->
                table.list((id, state) -> each.found(id, state.getTag(), state.getTimestamp())),
            () -> others.listStates(each));
  }

  @Override
  public boolean knowsTags() {
    return journal().isPresent() == source.journal().isPresent()
        && states().isPresent() == source.stateStore().isPresent();
  }

  @Override
  public boolean findsUnlistedIds() {
    return true;
  }

  @Override
  public List<String> feeds() {
    return journal().isPresent() ? List.of(ALL_EVENTS) : others.feeds();
  }

  @Override
  public Offset scan(String feed, Offset after, EventListener each) {
    long from = after instanceof Sequence sequence ? sequence.value() : 0;
    return journal()
        .map(table -> Offset.sequence(table.scan(from, each::found)))
        .orElseGet(() -> others.scan(feed, after, each));
  }

  @Override
  public Map<String, Offset> scanAll(Map<String, Offset> after, EventListener each) {
    return journal().isEmpty()
        ? others.scanAll(after, each)
        : SourceIndex.super.scanAll(after, each);
  }

  @Override
  public List<String> warnings() {
    return others.warnings();
  }

  @Override
  public void close() {
    tables.close();
  }
}
