package io.troupe.sharding.internal.migration;

import com.typesafe.config.Config;
import io.troupe.persistence.Printable;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.base.PluginKind;
import io.troupe.sharding.internal.base.SwitchSettings;
import io.troupe.sharding.internal.base.pekko.TrialRecovery;
import io.troupe.sharding.internal.entity.Regions;
import io.troupe.sharding.internal.migration.ReplacedPlugins.Kind;
import io.troupe.sharding.internal.migration.copy.store.CopyNotes;
import io.troupe.sharding.internal.migration.tables.EventTable;
import io.troupe.sharding.internal.migration.tables.IdTable;
import io.troupe.sharding.internal.migration.tables.Tables;
import io.troupe.sharding.internal.migration.tables.TablesOfKind;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.node.plugins.ReadOnlyStores;
import io.troupe.sharding.internal.proto.migration.MigrationSource;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The replaced plugins, with connections that stay open between the rounds. All methods block.
 *
 * @param plugins has the first plugin of each kind
 */
record OldDatabase(CopySource plugins, Tables tables) implements AutoCloseable {
  static OldDatabase of(ActorSystem<?> system, MigrationSource source) {
    Map<PluginKind, List<String>> ids =
        Map.of(
            PluginKind.JOURNAL, idsOf(source.getJournal(), source.getMoreJournalsList()),
            PluginKind.SNAPSHOTS,
                idsOf(source.getSnapshotStore(), source.getMoreSnapshotStoresList()),
            PluginKind.STATES, idsOf(source.getStateStore(), source.getMoreStateStoresList()));
    CopySource plugins = with(CopySource.empty(), source.getJournal(), CopySource::withJournal);
    plugins = with(plugins, source.getSnapshotStore(), CopySource::withSnapshotStore);
    plugins = with(plugins, source.getStateStore(), CopySource::withStateStore);
    plugins = with(plugins, source.getReadJournal(), CopySource::withReadJournal);
    plugins = source.getNamesTags() ? plugins.withTags(source.getTagsList()) : plugins;
    plugins = source.getLeavesUnlistedIds() ? plugins.leavingUnlistedIds() : plugins;
    return new OldDatabase(
        plugins,
        new Tables(system.classicSystem(), ids, (kind, id) -> pluginOfEntity(system, kind, id)));
  }

  private static List<String> idsOf(String first, List<String> more) {
    return Stream.concat(Stream.of(first), more.stream()).filter(id -> !id.isEmpty()).toList();
  }

  private static CopySource with(
      CopySource plugins, String id, BiFunction<CopySource, String, CopySource> add) {
    return id.isEmpty() ? plugins : add.apply(plugins, id);
  }

  /** Returns the plugin that the behavior of an id names, which only a recovery shows. */
  private static Optional<String> pluginOfEntity(
      ActorSystem<?> system, PluginKind kind, String id) {
    String type = EntityTypes.of(id);
    ReadOnlyStores stores = ReadOnlyStores.ofCopy(system.classicSystem(), /* hasSnapshots= */ true);
    return Regions.ifStarted(system)
        .flatMap(regions -> regions.behaviorsOf(type))
        .map(behaviors ->
            TrialRecovery.run(
                system, id, () -> behaviors.apply(id.substring(type.length() + 1)), stores))
        .flatMap(trial ->
            Blocking.await(
                trial.handle((done, failure) ->
                    failure == null ? done.storage() : Optional.<TrialRecovery.Storage>empty())))
        .map(storage -> storage.plugins().get(kind.pekkosName()))
        .map(plugin -> plugin.id().isEmpty() ? "" : ReplacedPlugins.REAL + plugin.id());
  }

  /** Returns the replaced plugins that may have data. Many applications lack some of the tables. */
  static MigrationSource.Builder sourceIn(ActorSystem<?> system) {
    Config config = system.settings().config();
    List<String> journals = withTables(system, Kind.JOURNAL, PluginKind.JOURNAL);
    List<String> snapshots =
        journals.isEmpty()
            ? List.of()
            : withTables(system, Kind.SNAPSHOT_STORE, PluginKind.SNAPSHOTS);
    List<String> states = withTables(system, Kind.STATE_STORE, PluginKind.STATES);
    if (journals.isEmpty() && states.isEmpty()) {
      throw new Refusal(
          "this node has no journal and no state store of %s = %s whose tables exist: correct the key, or add the plugin's artifact and its database's settings"
              .formatted(ReplacedPlugins.KEY, SwitchSettings.read(config).replaces()));
    }
    MigrationSource.Builder source = MigrationSource.newBuilder();
    note(journals, source::setJournal, source::addMoreJournals);
    note(snapshots, source::setSnapshotStore, source::addMoreSnapshotStores);
    note(states, source::setStateStore, source::addMoreStateStores);
    ReplacedPlugins.sourceOf(config, Kind.READ_JOURNAL)
        .filter(_ -> !journals.isEmpty())
        .ifPresent(source::setReadJournal);
    return source;
  }

  private static void note(List<String> ids, Consumer<String> first, Consumer<String> more) {
    ids.stream().limit(1).forEach(first);
    ids.stream().skip(1).forEach(more);
  }

  private static List<String> withTables(ActorSystem<?> system, Kind replaced, PluginKind kind) {
    List<String> ids =
        new ArrayList<>(ReplacedPlugins.sourcesOf(system.settings().config(), replaced));
    try (Tables tables =
        new Tables(
            system.classicSystem(), Map.of(kind, List.copyOf(ids)), (_, _) -> Optional.empty())) {
      tables.all(kind).stream()
          .filter(table -> !table.exists())
          .forEach(table -> ids.remove(table.pluginId()));
      Optional<String> obstacle =
          ids.size() > 1 ? tables.obstacle(Tables.Use.WRITING) : Optional.empty();
      if (obstacle.isPresent()) {
        throw new Refusal(
            withUsersIds(
                "%s are of one kind, so Troupe must read their tables, but %s. In %s, put a minus before all but one, whose data then stays in the database"
                    .formatted(ids, obstacle.get(), ReplacedPlugins.KEY)));
      }
    }
    return ids;
  }

  /** Refuses journals with a tag in common, as a query would get the events of both. */
  void requireOwnTags() {
    List<EventTable> journals = tables.all(EventTable.class);
    Map<String, String> owners = new HashMap<>();
    journals.stream()
        .filter(_ -> journals.size() > 1)
        .forEach(journal ->
            journal.scan(
                0,
                (_, _, tag, _) -> {
                  String owner = owners.getOrDefault(tag, journal.pluginId());
                  if (!owner.equals(journal.pluginId())) {
                    throw new Refusal(
                        withUsersIds(
                            "both %s and %s have the tag %s, and a cluster has one store: rename the tag in one of them"
                                .formatted(owner, journal.pluginId(), Printable.of(tag))));
                  } else if (!tag.isEmpty() && owners.size() < CopyNotes.MAX_TAGS) {
                    owners.put(tag, owner);
                  }
                }));
  }

  /** Returns the plugins that have an id. */
  CopySource pluginsOf(String id) {
    CopySource own =
        with(plugins, pluginOf(tables.events(Tables.Use.LISTING), id), CopySource::withJournal);
    own =
        with(
            own, pluginOf(tables.snapshots(Tables.Use.LISTING), id), CopySource::withSnapshotStore);
    return with(own, pluginOf(tables.states(Tables.Use.LISTING), id), CopySource::withStateStore);
  }

  private static <T extends IdTable> String pluginOf(Optional<TablesOfKind<T>> tables, String id) {
    return tables.map(it -> it.reading(id).pluginId()).orElse("");
  }

  /** Returns a text with the plugin ids that the user knows. */
  static String withUsersIds(String text) {
    return text.replace(ReplacedPlugins.REAL, "");
  }

  @Override
  public void close() {
    tables.close();
  }
}
