package io.troupe.sharding.internal.migration.rehearsal;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.internal.base.pekko.JournalClient;
import io.troupe.sharding.internal.base.pekko.SnapshotClient;
import io.troupe.sharding.internal.base.pekko.TrialRecovery;
import io.troupe.sharding.internal.base.pekko.TrialRecovery.Limit;
import io.troupe.sharding.internal.base.pekko.TrialRecovery.Plugin;
import io.troupe.sharding.internal.base.pekko.TrialRecovery.Recovered;
import io.troupe.sharding.internal.migration.source.OtherPlugins;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.SelectedSnapshot;

/**
 * Recovers an id without its behavior, as for a classic actor. Its state is what such an actor
 * would get: the newest snapshot, and the later events as the journal's adapters give them.
 */
record StoredRecovery(
    ActorSystem system, CopySource source, TrialRecovery.Stores stores, Limit limit) {
  /** Of a longer replay, the earlier events are only counted. */
  private static final int MAX_EVENTS = 10_000;

  private record Replay(Optional<Object> snapshot, long eventCount, List<Object> events) {}

  CompletionStage<Recovered> run(String id) {
    if (source.journal().isEmpty()) {
      return state(id);
    }
    Plugin snapshots = stores.snapshotStore(ownOf(source.snapshotStore()));
    return new SnapshotClient(system, snapshots.id(), settingsOf(snapshots), OtherPlugins.TIMEOUT)
        .newest(id, limit.snapshot())
        .thenCompose(snapshot -> replay(id, snapshot))
        .thenCompose(replayed ->
            replayed.number() == 0 && source.stateStore().isPresent()
                ? state(id).thenApply(state -> state.number() == 0 ? replayed : state)
                : CompletableFuture.completedStage(replayed));
  }

  private CompletionStage<Recovered> replay(String id, Optional<SelectedSnapshot> snapshot) {
    Plugin journal = stores.journal(ownOf(source.journal()), ownOf(source.snapshotStore()));
    long after = snapshot.map(it -> it.metadata().sequenceNr()).orElse(0L);
    Deque<Object> events = new ArrayDeque<>();
    long[] count = {0};
    TrialRecovery.Replayed replayed = new TrialRecovery.Replayed(after);
    Consumer<PersistentRepr> add =
        event -> {
          replayed.add(event.sequenceNr());
          events.add(event.payload());
          if (++count[0] > MAX_EVENTS) {
            events.remove();
          }
        };
    return new JournalClient(system, journal.id(), settingsOf(journal), OtherPlugins.TIMEOUT)
        .replay(id, after + 1, limit.event(), Optional.empty(), add)
        .thenApply(highest ->
            replayed.end(
                new Replay(snapshot.map(SelectedSnapshot::snapshot), count[0], List.copyOf(events)),
                highest,
                limit,
                Optional.empty()));
  }

  private CompletionStage<Recovered> state(String id) {
    return stores
        .state(id)
        .thenApply(found ->
            Recovered.ofState(
                found.value(), found.value().isEmpty() ? 0 : found.revision(), Optional.empty()));
  }

  private static Config settingsOf(Plugin plugin) {
    return plugin.config().orElse(ConfigFactory.empty());
  }

  /**
   * Returns the plugin that an actor of the source names. If it is replaced, it has its own
   * adapters.
   */
  private static Plugin ownOf(Optional<String> ofSource) {
    return new Plugin(ofSource.orElse("").replace(OtherPlugins.REPLACED, ""), Optional.empty());
  }
}
