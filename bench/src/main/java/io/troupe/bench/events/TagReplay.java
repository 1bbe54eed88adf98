package io.troupe.bench.events;

import io.troupe.projection.ReplicatedProjection;
import io.troupe.testkit.multijvm.Waiting;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.projection.Projection;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.EventEnvelope;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.javadsl.Handler;
import org.apache.pekko.projection.javadsl.SourceProvider;
import org.apache.pekko.projection.jdbc.javadsl.JdbcProjection;

/**
 * One node's workers of a projection that reads the journal from its beginning. A worker reads a
 * tag, as {@code pekko-persistence-jdbc} has no slices. Its offsets go to the store of the events.
 */
public final class TagReplay {

  private final ActorSystem<?> system;
  private final Store store;

  /** The connection of each tag's workers, which ends with the JVM. */
  private final Map<String, SharedSession> sessions = new HashMap<>();

  public TagReplay(ActorSystem<?> system, Store store) {
    this.system = system;
    this.store = store;
  }

  public void createTables() {
    SharedSession session = sessionOf("");
    Waiting.get(JdbcProjection.createTablesIfNotExists(() -> session, system));
  }

  /** Starts a new worker, and stops it when {@code ended} completes. */
  public <E> CompletableFuture<?> start(
      String tag, Handler<EventEnvelope<E>> handler, CompletableFuture<?> ended) {
    ProjectionId id = ProjectionId.of(UUID.randomUUID().toString(), tag);
    ActorRef<ProjectionBehavior.Command> worker =
        system.systemActorOf(
            ProjectionBehavior.create(projection(id, tag, handler)), id.name(), Props.empty());
    return ended.thenRun(() -> worker.tell(ProjectionBehavior.stopMessage()));
  }

  private <E> Projection<EventEnvelope<E>> projection(
      ProjectionId id, String tag, Handler<EventEnvelope<E>> handler) {
    SourceProvider<Offset, EventEnvelope<E>> source =
        EventSourcedProvider.eventsByTag(system, store.readJournal(), tag);
    if (store == Store.TROUPE) {
      return ReplicatedProjection.atLeastOnce(id, source, () -> handler);
    }
    SharedSession session = sessionOf(tag);
    return JdbcProjection.atLeastOnceAsync(id, source, () -> session, () -> handler, system);
  }

  private SharedSession sessionOf(String tag) {
    return sessions.computeIfAbsent(tag, first -> connect());
  }

  private SharedSession connect() {
    try {
      Connection connection =
          DriverManager.getConnection(system.settings().config().getString(Store.URL));
      connection.setAutoCommit(false);
      return new SharedSession(connection);
    } catch (SQLException e) {
      throw new IllegalStateException("a projection cannot connect to PostgreSQL", e);
    }
  }
}
