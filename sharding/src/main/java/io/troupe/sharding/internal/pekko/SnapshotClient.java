package io.troupe.sharding.internal.pekko;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.SaveSnapshotFailure;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;

/** Sends any snapshot store the internal messages of a persistent actor. Thread-safe. */
public final class SnapshotClient {
  private final String pluginId;
  private final Duration timeout;
  private final ActorRef store;

  public SnapshotClient(ActorSystem system, String pluginId, Duration timeout) {
    this.pluginId = pluginId;
    this.timeout = timeout;
    this.store = Persistence.get(system).snapshotStoreFor(pluginId, ConfigFactory.empty());
  }

  /** Returns whether a snapshot with this sequence number can be loaded. */
  public CompletionStage<Boolean> has(String id, long number) {
    SnapshotSelectionCriteria upToIt = SnapshotSelectionCriteria.create(number, Long.MAX_VALUE);
    return ask(new SnapshotProtocol.LoadSnapshot(id, upToIt, number))
        .thenApply(
            answer ->
                answer instanceof SnapshotProtocol.LoadSnapshotResult loaded
                    && loaded.snapshot().isDefined()
                    && loaded.snapshot().get().metadata().sequenceNr() == number);
  }

  /** Pekko gives the snapshot a new timestamp. */
  public CompletionStage<?> save(SnapshotMetadata metadata, Object state) {
    return ask(new SnapshotProtocol.SaveSnapshot(metadata, state));
  }

  private CompletionStage<Object> ask(Object request) {
    return Patterns.ask(store, request, timeout)
        .thenApply(
            answer -> {
              if (answer instanceof SnapshotProtocol.LoadSnapshotFailed failed) {
                throw failure(failed.cause());
              } else if (answer instanceof SaveSnapshotFailure failed) {
                throw failure(failed.cause());
              }
              return answer;
            });
  }

  private IllegalStateException failure(Throwable cause) {
    return new IllegalStateException(pluginId + " has failed: " + cause, cause);
  }
}
