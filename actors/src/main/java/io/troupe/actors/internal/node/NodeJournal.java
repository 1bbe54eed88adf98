package io.troupe.actors.internal.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.internal.common.JournalPlugin;
import io.troupe.actors.internal.common.TroupeDispatcher;
import io.troupe.actors.internal.cycle.CyclePool;
import io.troupe.actors.internal.cycle.Step;
import io.troupe.persistence.DataDirectory;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.leveldb.JournalOfLogs;
import io.troupe.persistence.leveldb.LeveldbJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The journal of a node's logs and roles: the embedded one, or the one that is configured. */
final class NodeJournal implements AutoCloseable {
  private static final String EMBEDDED_JOURNAL = "troupe.persistence.leveldb.journal";
  private static final String OWN_JOURNAL = "troupe.log.journal";
  private static final String IN_MEMORY = "org.apache.pekko.persistence.journal.inmem.InmemJournal";

  private static final Logger LOG = LoggerFactory.getLogger(NodeJournal.class);

  private final TroupeSettings settings;
  private final DataDirectory directory;
  private @Nullable JournalOfLogs embedded;
  private boolean checked;
  private volatile LongConsumer onSync = nanos -> {};

  NodeJournal(TroupeSettings settings, DataDirectory directory) {
    this.settings = settings;
    this.directory = directory;
  }

  /**
   * The embedded journal in the data directory, under an id of its own, or the configured one.
   *
   * @throws TroupeConfigurationException if it cannot be used, or the logs are in another
   */
  synchronized JournalPlugin plugin() {
    if (settings.journalPluginId().isPresent()) {
      return chosen(settings.journalPluginId().get());
    }
    Path journal = directory.resolve("journal");
    Config config =
        settings
            .config()
            .getConfig(EMBEDDED_JOURNAL)
            .withValue("dir", ConfigValueFactory.fromAnyRef(journal.toString()))
            .withValue("plugin-dispatcher", ConfigValueFactory.fromAnyRef(TroupeDispatcher.ID))
            .atPath(OWN_JOURNAL);
    if (!checked) {
      open(config);
      checked = true;
    }
    // The reader knows no event adapters, which may store a log's events in another form.
    String bindings = OWN_JOURNAL + ".event-adapter-bindings";
    boolean isAdapted = config.hasPath(bindings) && !config.getObject(bindings).isEmpty();
    return new JournalPlugin(
        OWN_JOURNAL, config, Optional.ofNullable(isAdapted ? null : embedded).map(it -> it::read));
  }

  /** Checks the settings of the embedded journal; its directory is the node's to choose. */
  static void checkEmbedded(Config system) {
    LeveldbJournal.checkSettings(
        system.withValue(EMBEDDED_JOURNAL + ".dir", ConfigValueFactory.fromAnyRef("journal")),
        EMBEDDED_JOURNAL);
  }

  private JournalPlugin chosen(String id) {
    if (!checked) {
      try {
        new JournalPluginRecord(directory).require(id);
      } catch (IOException unusable) {
        throw new TroupeConfigurationException(
            "troupe.data-dir: a file cannot be read or written: " + unusable, unusable);
      }
    }
    if (!checked && settings.config().getString(id + ".class").equals(IN_MEMORY)) {
      LOG.warn(
          "troupe.log.journal-plugin-id = {} keeps nothing when this process ends: then it forgets"
              + " votes and writes that groups have answered with Committed. Use this in tests"
              + " only",
          id);
    }
    checked = true;
    return new JournalPlugin(id, ConfigFactory.empty());
  }

  /** Sets who is told how long each sync of the embedded journal took. */
  void onSync(LongConsumer listener) {
    onSync = listener;
  }

  /** See {@link io.troupe.actors.spi.ReplicaHost#scrubJournal}. */
  synchronized CompletionStage<Void> scrub() {
    JournalPlugin plugin = plugin();
    if (settings.journalPluginId().isPresent()) {
      return CompletableFuture.allOf();
    } else if (embedded == null) {
      return CompletableFuture.failedStage(new IOException("the journal is closed"));
    }
    try {
      return LeveldbJournal.scrub(plugin.config().withFallback(settings.config()), OWN_JOURNAL);
    } catch (IOException failed) {
      return CompletableFuture.failedStage(failed);
    }
  }

  /** Ends the use of the embedded journal. The actors that use it have ended. */
  @Override
  public synchronized void close() {
    if (embedded != null) {
      embedded.close();
      embedded = null;
    }
  }

  /**
   * Opens the embedded journal for as long as this node runs, which takes seconds if it is large. A
   * damaged one is told now, by name, not by recoveries that time out.
   */
  private void open(Config journal) {
    JournalIdentity identity = new JournalIdentity(directory);
    try {
      new JournalPluginRecord(directory).requireEmbedded();
      identity.check();
      embedded =
          JournalOfLogs.open(
              journal.withFallback(settings.config()),
              OWN_JOURNAL,
              nanos -> onSync.accept(nanos),
              wake -> CyclePool.at(Step.WAKE, wake));
      identity.remember();
      if (!settings.config().getBoolean(EMBEDDED_JOURNAL + ".fsync")) {
        LOG.warn(
            "{}.fsync = off: if this machine crashes, it forgets votes and writes that groups have"
                + " answered with Committed. Use this for trying out only",
            EMBEDDED_JOURNAL);
      }
    } catch (IOException | JournalException | ConfigException unusable) {
      close();
      throw new TroupeConfigurationException(
          "the journal cannot be used: " + unusable.getMessage(), unusable);
    }
  }
}
