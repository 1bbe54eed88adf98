package io.troupe.sharding.internal.pekko;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.SaveSnapshotFailure;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import scala.jdk.javaapi.OptionConverters;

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

  /** Returns the state in the newest snapshot with this sequence number. */
  public CompletionStage<Optional<Object>> load(String id, long number) {
    SnapshotSelectionCriteria upToIt = SnapshotSelectionCriteria.create(number, Long.MAX_VALUE);
    return ask(new SnapshotProtocol.LoadSnapshot(id, upToIt, number))
        .thenApply(
            answer ->
                OptionConverters.toJava(((SnapshotProtocol.LoadSnapshotResult) answer).snapshot())
                    .filter(found -> found.metadata().sequenceNr() == number)
                    .map(SelectedSnapshot::snapshot));
  }

  /** Pekko gives the snapshot a new timestamp. */
  public CompletionStage<?> save(SnapshotMetadata metadata, Object state) {
    return ask(new SnapshotProtocol.SaveSnapshot(metadata, state));
  }

  private CompletionStage<Object> ask(Object request) {
    return Patterns.ask(store, request, timeout)
        .thenApplyAsync(
            answer -> {
              if (answer instanceof SnapshotProtocol.LoadSnapshotFailed failed) {
                throw failure(failed.cause());
              } else if (answer instanceof SaveSnapshotFailure failed) {
                throw failure(failed.cause());
              }
              return answer;
            },
            Runnable::run);
  }

  private IllegalStateException failure(Throwable cause) {
    return new IllegalStateException(pluginId + " has failed: " + cause, cause);
  }
}
