package io.troupe.bench.events;

import io.troupe.bench.events.Account.Posted;
import io.troupe.projection.ReplicatedProjection;
import io.troupe.testkit.multijvm.Waiting;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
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
  private static final long MAX_MINUTES = 10;

  private final ActorSystem<?> system;
  private final Store store;

  /** The connection of each tag's workers, which ends with the JVM. */
  private final Map<String, SharedSession> sessions = new HashMap<>();

  public TagReplay(ActorSystem<?> system, Store store) {
    this.system = system;
    this.store = store;
  }

  public void createTables() {
    SharedSession session = sessionOf(Past.tag(0));
    Waiting.get(JdbcProjection.createTablesIfNotExists(() -> session, system));
  }

  /** Returns when new workers have handled these tags of so many entities of the {@link Past}. */
  void run(IntStream tags, int entities) {
    CompletableFuture.allOf(
            tags.mapToObj(tag -> start(tag, entities)).toArray(CompletableFuture<?>[]::new))
        .orTimeout(MAX_MINUTES, TimeUnit.MINUTES)
        .join();
  }

  private CompletableFuture<?> start(int tag, int entities) {
    Counter counter = new Counter(Past.share(entities, tag, Past.TAGS).count());
    return start(Past.tag(tag), counter, counter.ended);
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

  /** Ends when it has had all events of so many entities. Only an entity's next event counts. */
  private static final class Counter extends Handler<EventEnvelope<Posted>> {
    private final CompletableFuture<Done> ended = new CompletableFuture<>();
    private final Map<String, Long> last = new HashMap<>();
    private long eventsLeft;

    Counter(long entities) {
      this.eventsLeft = entities * Past.EVENTS_EACH;
    }

    @Override
    public CompletionStage<Done> process(EventEnvelope<Posted> next) {
      if (next.event().number() == last.getOrDefault(next.persistenceId(), 0L) + 1) {
        last.put(next.persistenceId(), next.event().number());
        if (--eventsLeft == 0) {
          ended.complete(Done.getInstance());
        }
      }
      return CompletableFuture.completedFuture(Done.getInstance());
    }
  }
}
