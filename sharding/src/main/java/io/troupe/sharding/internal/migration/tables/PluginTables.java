package io.troupe.sharding.internal.migration.tables;

/** The database of one plugin. Only the table of the plugin's own kind may be asked for. */
interface PluginTables {
  Database database();

  EventTable events();

  SnapshotTable snapshots();

  StateTable states();
}
