package io.troupe.sharding.internal.migration.source;

import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.base.PluginKind;
import io.troupe.sharding.internal.migration.tables.EventTable;
import io.troupe.sharding.internal.migration.tables.EventTable.PlaceListener;
import io.troupe.sharding.internal.migration.tables.StateTable;
import io.troupe.sharding.internal.migration.tables.Tables;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;

/**
 * Tells what other plugins hold, which their journal and their stores cannot. It asks their {@link
 * Tables}, as a plugin's queries leave out ids whose events are all deleted and states without a
 * tag, and cannot list tags. What another plugin, or another DAO, holds is left to the queries.
 *
 * <p>All methods block, and call their listeners on the caller's thread. They may give an id more
 * than once.
 */
public record SourceIndex(CopySource source, Tables tables, QueryIndex queries) {
  public interface StateListener {
    /**
     * Takes the id of a durable state.
     *
     * @param tag empty if the state has none, or if this listing does not know it
     * @param timestamp 0 if unknown
     */
    void found(String id, String tag, long timestamp);
  }

  public static SourceIndex of(ActorSystem system, CopySource source, Tables tables) {
    OtherPlugins.check(
        system, source, (id, kind) -> tables.needsOnlySettings(id, kind, Tables.Use.READING));
    return new SourceIndex(source, tables, new QueryIndex(system, source, null));
  }

  /** Returns the index of the ids that a read journal lists. */
  public static SourceIndex of(ActorSystem system, CurrentPersistenceIdsQuery readJournal) {
    CopySource none = CopySource.empty();
    return new SourceIndex(
        none, new Tables(system, none), new QueryIndex(system, none, readJournal));
  }

  /** Gives each id of a source, and returns sentences that say what may be missing. */
  public static List<String> listIds(ActorSystem system, CopySource source, Consumer<String> each) {
    try (Tables tables = new Tables(system, source)) {
      SourceIndex index = of(system, source, tables);
      KnownJournal.requireAllIds(system, source);
      source.ids().forEach(each);
      index.listEvents((id, _) -> each.accept(id));
      index.listSnapshots(each);
      index.listStates((id, _, _) -> each.accept(id));
      return index.warnings();
    }
  }

  /**
   * Lists the ids that have or had events, each with its highest sequence number. The number is 0
   * if the listing does not know it, or if the id's first events are gone.
   */
  public void listEvents(ObjLongConsumer<String> each) {
    if (!has(PluginKind.JOURNAL)) {
      queries.listEvents(id -> each.accept(id, 0));
    }
    tables.all(EventTable.class).forEach(table -> table.listIds(each));
  }

  /** Lists the ids that have snapshots, or returns false if that is not possible. */
  public boolean listSnapshots(Consumer<String> each) {
    tables.all(PluginKind.SNAPSHOTS).forEach(table -> table.ids().list(each));
    return has(PluginKind.SNAPSHOTS) || source.snapshotStore().isEmpty();
  }

  public void listStates(StateListener each) {
    if (!has(PluginKind.STATES)) {
      source.stateStore().ifPresent(plugin -> queries.listStates(plugin, each));
    }
    for (StateTable table : tables.all(StateTable.class)) {
      table.list((id, state) -> each.found(id, state.getTag(), state.getTimestamp()));
    }
  }

  private boolean has(PluginKind kind) {
    return !tables.all(kind).isEmpty();
  }

  /** Returns whether any id has events or a durable state. */
  public boolean hasAnyId() {
    boolean[] found = {false};
    listEvents((_, _) -> found[0] = true);
    if (!found[0]) {
      listStates((_, _, _) -> found[0] = true);
    }
    return found[0];
  }

  /** Returns whether the listings give the tags of all events and states without being told any. */
  public boolean knowsTags() {
    return has(PluginKind.JOURNAL) == source.journal().isPresent()
        && has(PluginKind.STATES) == source.stateStore().isPresent();
  }

  /** Returns whether tags are named, and neither a table nor a query gives them for any plugin. */
  public boolean missesNamedTags() {
    return source.journal().isPresent() && !has(PluginKind.JOURNAL) && queries.missesNamedTags();
  }

  /**
   * Returns whether an id that is not listed may be read all the same. A read journal that was
   * given as an object may show a part of its journal on purpose.
   */
  public boolean findsUnlistedIds() {
    return source.journal().isPresent();
  }

  /**
   * Scans the places of the events, those of each tag in their order, or returns false if it
   * cannot.
   *
   * @param after an ordering of JDBC's tables; other sources give all events
   */
  public boolean scan(long after, PlaceListener each) {
    tables.all(EventTable.class).forEach(table -> table.scan(after, each));
    return has(PluginKind.JOURNAL) || queries.scan(each);
  }

  /** Returns sentences that say what the listings so far may have missed. */
  public List<String> warnings() {
    return queries.warnings();
  }
}
