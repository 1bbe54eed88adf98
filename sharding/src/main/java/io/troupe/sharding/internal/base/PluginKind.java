package io.troupe.sharding.internal.base;

import com.typesafe.config.Config;
import org.apache.pekko.persistence.journal.AsyncWriteJournal;
import org.apache.pekko.persistence.snapshot.SnapshotStore;
import org.apache.pekko.persistence.state.DurableStateStoreProvider;

/** The kinds of persistence plugin that hold data. */
public enum PluginKind {
  JOURNAL("journal", "journal", AsyncWriteJournal.class),
  SNAPSHOTS("snapshot-store", "snapshot-store", SnapshotStore.class),
  STATES("durable-state", "state", DurableStateStoreProvider.class);

  private final String ownId;
  private final String pekkosName;
  private final Class<?> type;

  PluginKind(String troupesName, String pekkosName, Class<?> type) {
    this.ownId = "troupe.sharding." + troupesName;
    this.pekkosName = pekkosName;
    this.type = type;
  }

  /** Returns the id of the store's plugin. */
  public String ownId() {
    return ownId;
  }

  /** Returns the name of the kind in the settings of Pekko. */
  public String pekkosName() {
    return pekkosName;
  }

  /** Returns the id of the plugin of an actor that names none; it may be empty. */
  public String defaultId(Config config) {
    return config.getString("pekko.persistence." + pekkosName + ".plugin");
  }

  boolean includes(Class<?> plugin) {
    return type.isAssignableFrom(plugin);
  }
}
