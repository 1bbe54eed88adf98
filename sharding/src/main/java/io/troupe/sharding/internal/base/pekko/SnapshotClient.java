package io.troupe.sharding.internal.base.pekko;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.DeleteSnapshotFailure;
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
    this(system, pluginId, ConfigFactory.empty(), timeout);
  }

  /** Adds settings to those of the ActorSystem, unless the store has started already. */
  public SnapshotClient(ActorSystem system, String pluginId, Config more, Duration timeout) {
    this.pluginId = pluginId;
    this.timeout = timeout;
    this.store = Persistence.get(system).snapshotStoreFor(pluginId, more);
  }

  /** Returns the state in the newest snapshot with this sequence number. */
  public CompletionStage<Optional<Object>> load(String id, long number) {
    return newest(id, number)
        .thenApply(newest ->
            newest
                .filter(found -> found.metadata().sequenceNr() == number)
                .map(SelectedSnapshot::snapshot));
  }

  /** Returns the snapshot that a recovery up to this sequence number gets. */
  public CompletionStage<Optional<SelectedSnapshot>> newest(String id, long upTo) {
    SnapshotSelectionCriteria upToIt = SnapshotSelectionCriteria.create(upTo, Long.MAX_VALUE);
    return ask(new SnapshotProtocol.LoadSnapshot(id, upToIt, upTo))
        .thenApply(answer ->
            OptionConverters.toJava(((SnapshotProtocol.LoadSnapshotResult) answer).snapshot()));
  }

  /** Deletes the snapshot with this metadata. Some plugins ignore the lower bounds of criteria. */
  public CompletionStage<?> delete(SnapshotMetadata metadata) {
    return ask(new SnapshotProtocol.DeleteSnapshot(metadata));
  }

  /** Pekko gives the snapshot a new timestamp. */
  public CompletionStage<?> save(SnapshotMetadata metadata, Object state) {
    return ask(new SnapshotProtocol.SaveSnapshot(metadata, state));
  }

  private CompletionStage<Object> ask(Object request) {
    return Patterns.ask(store, request, timeout)
        .thenApplyAsync(
            answer ->
                switch (answer) {
                  case SnapshotProtocol.LoadSnapshotFailed failed -> throw failure(failed.cause());
                  case SaveSnapshotFailure failed -> throw failure(failed.cause());
                  case DeleteSnapshotFailure failed -> throw failure(failed.cause());
                  default -> answer;
                },
            Runnable::run);
  }

  private IllegalStateException failure(Throwable cause) {
    return new IllegalStateException(pluginId + " has failed: " + cause, cause);
  }
}
