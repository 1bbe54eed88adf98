package io.troupe.persistence.leveldb;

import com.typesafe.config.Config;
import io.troupe.persistence.commit.JournalSettings;
import io.troupe.persistence.plugin.ReferenceCounts;
import io.troupe.persistence.store.EventStore;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;
import org.apache.pekko.annotation.InternalApi;

/** The open journal of a node's logs, which read single events back. */
@InternalApi
public final class JournalOfLogs implements AutoCloseable {
  private final ReferenceCounts.Lease<JournalSettings, EventStore> lease;

  private JournalOfLogs(ReferenceCounts.Lease<JournalSettings, EventStore> lease) {
    this.lease = lease;
  }

  /**
   * Opens the journal as {@link LeveldbJournal#open} does. If it was open already, the last two
   * arguments have no effect.
   *
   * @param onSync is told how many nanoseconds it took to write and sync each batch. It runs on the
   *     journal's thread, and must neither block nor throw
   * @param wakes runs what wakes the journal's thread, at once or when more writes have gathered
   */
  public static JournalOfLogs open(Config config, String path, LongConsumer onSync, Executor wakes)
      throws IOException {
    JournalSettings settings = LeveldbJournal.settingsAt(config, path);
    return new JournalOfLogs(
        LeveldbJournal.OPEN.acquire(
            settings.directory(), settings, it -> EventStore.open(it, onSync, wakes)));
  }

  /** Returns an event that this serializer has written; see {@link EventStore#read}. */
  public Optional<Object> read(
      String persistenceId, long sequenceNr, BiFunction<byte[], String, Object> serializer) {
    return lease
        .present()
        .flatMap(it -> it.read(persistenceId, sequenceNr))
        .map(it -> serializer.apply(it.event().bytes(), it.event().manifest()));
  }

  /** Ends this use of the journal. Call it once. */
  @Override
  public void close() {
    lease.release();
  }
}
