package io.troupe.sharding.internal.migration.source;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.base.PluginKind;
import io.troupe.sharding.internal.migration.tables.EventTable;
import io.troupe.sharding.internal.migration.tables.EventTable.PlaceListener;
import io.troupe.sharding.internal.migration.tables.Tables;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * The index that the {@link Tables} of a database give. A plugin's queries leave out ids whose
 * events are all deleted and states without a tag, and cannot list tags. What another plugin, or
 * another DAO, holds is left to another index.
 */
record JdbcIndex(Tables tables, CopySource source, SourceIndex others) implements SourceIndex {
  @Override
  public void listEvents(ObjLongConsumer<String> each) {
    tables
        .events(Tables.Use.LISTING)
        .ifPresentOrElse(
            it -> it.all().forEach(table -> table.listIds(each)), () -> others.listEvents(each));
  }

  @Override
  public boolean listSnapshots(Consumer<String> each) {
    tables.all(PluginKind.SNAPSHOTS).forEach(table -> table.ids().list(each));
    return !tables.all(PluginKind.SNAPSHOTS).isEmpty() || others.listSnapshots(each);
  }

  @Override
  public void listStates(StateListener each) {
    tables
        .states(Tables.Use.LISTING)
        .ifPresentOrElse(
            it ->
                it.all()
                    .forEach(table ->
                        table.list(
                            (id, state) -> each.found(id, state.getTag(), state.getTimestamp()))),
            () -> others.listStates(each));
  }

  @Override
  public boolean knowsTags() {
    return tables.events(Tables.Use.LISTING).isPresent() == source.journal().isPresent()
        && tables.states(Tables.Use.LISTING).isPresent() == source.stateStore().isPresent();
  }

  @Override
  public boolean findsUnlistedIds() {
    return true;
  }

  @Override
  public boolean scan(long after, PlaceListener each) {
    tables.all(EventTable.class).forEach(table -> table.scan(after, each));
    return !tables.all(PluginKind.JOURNAL).isEmpty() || others.scan(after, each);
  }

  @Override
  public List<String> warnings() {
    return others.warnings();
  }
}
