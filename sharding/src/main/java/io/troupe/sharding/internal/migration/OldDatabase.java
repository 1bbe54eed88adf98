package io.troupe.sharding.internal.migration;

import com.typesafe.config.Config;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.base.SwitchSettings;
import io.troupe.sharding.internal.migration.ReplacedPlugins.Kind;
import io.troupe.sharding.internal.migration.tables.JdbcEventTable;
import io.troupe.sharding.internal.migration.tables.StateTable;
import io.troupe.sharding.internal.migration.tables.Tables;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.migration.DatabasePosition;
import io.troupe.sharding.internal.proto.migration.MigrationSource;
import java.util.Optional;
import org.apache.pekko.actor.ActorSystem;

/**
 * The replaced plugins, with connections that stay open between the rounds. Not thread-safe; all
 * methods block.
 */
record OldDatabase(CopySource plugins, Tables tables) implements AutoCloseable {

  static OldDatabase of(ActorSystem system, MigrationSource source) {
    CopySource plugins = CopySource.empty();
    plugins = source.getJournal().isEmpty() ? plugins : plugins.withJournal(source.getJournal());
    plugins =
        source.getSnapshotStore().isEmpty()
            ? plugins
            : plugins.withSnapshotStore(source.getSnapshotStore());
    plugins =
        source.getStateStore().isEmpty() ? plugins : plugins.withStateStore(source.getStateStore());
    plugins =
        source.getReadJournal().isEmpty()
            ? plugins
            : plugins.withReadJournal(source.getReadJournal());
    plugins = source.getNamesTags() ? plugins.withTags(source.getTagsList()) : plugins;
    plugins = source.getLeavesUnlistedIds() ? plugins.leavingUnlistedIds() : plugins;
    return new OldDatabase(plugins, new Tables(system, plugins));
  }

  /**
   * Returns the replaced plugins that may have data. Many applications have no table of durable
   * states.
   */
  static MigrationSource.Builder sourceIn(ActorSystem system) {
    Config config = system.settings().config();
    MigrationSource.Builder source = MigrationSource.newBuilder();
    ReplacedPlugins.sourceOf(config, Kind.JOURNAL).ifPresent(source::setJournal);
    ReplacedPlugins.sourceOf(config, Kind.SNAPSHOT_STORE).ifPresent(source::setSnapshotStore);
    ReplacedPlugins.sourceOf(config, Kind.STATE_STORE).ifPresent(source::setStateStore);
    ReplacedPlugins.sourceOf(config, Kind.READ_JOURNAL).ifPresent(source::setReadJournal);
    try (OldDatabase database = of(system, source.build())) {
      if (database.tables.states(Tables.Use.LISTING).filter(table -> !table.exists()).isPresent()) {
        source.clearStateStore();
      }
    }
    if (source.getJournal().isEmpty() && source.getStateStore().isEmpty()) {
      throw new Refusal(
          "this node has no journal and no state store of %s = %s: correct the key, or add the plugin's artifact and its database's settings"
              .formatted(ReplacedPlugins.KEY, SwitchSettings.read(config).replaces()));
    }
    return source.getJournal().isEmpty() ? source.clearSnapshotStore().clearReadJournal() : source;
  }

  /** Returns the durable states, if they are in a table of JDBC. */
  Optional<StateTable> orderedStates(Config config) {
    return plugins
        .stateStore()
        .filter(id -> config.getString(id + ".class").startsWith(Tables.JDBC))
        .flatMap(id -> tables.states(Tables.Use.LISTING));
  }

  /** Returns where JDBC's tables end. */
  DatabasePosition position(Config config) {
    return DatabasePosition.newBuilder()
        .setEvent(tables.orderedEvents().map(JdbcEventTable::lastOrdering).orElse(0L))
        .setState(orderedStates(config).map(StateTable::lastOffset).orElse(0L))
        .build();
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
