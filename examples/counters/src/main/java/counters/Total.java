package counters;

import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.ShardedDaemonProcess;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.projection.Projection;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.EventEnvelope;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.jdbc.javadsl.JdbcHandler;
import org.apache.pekko.projection.jdbc.javadsl.JdbcProjection;

/** A projection that keeps the sum of all counters in a table, with its offset. */
final class Total {
  static final String TAG = "counters";

  private Total() {}

  static void start(ActorSystem<?> system, String url) {
    ShardedDaemonProcess.get(system)
        .init(
            ProjectionBehavior.Command.class,
            "total",
            1,
            worker -> ProjectionBehavior.create(projection(system, url)),
            ProjectionBehavior.stopMessage());
  }

  static long read(String url) {
    return Database.run(url, "SELECT increments FROM total");
  }

  private static Projection<EventEnvelope<Counter.Incremented>> projection(
      ActorSystem<?> system, String url) {
    return JdbcProjection.exactlyOnce(
        ProjectionId.of("total", TAG),
        EventSourcedProvider.eventsByTag(system, JdbcReadJournal.Identifier(), TAG),
        () -> Database.open(url),
        () -> JdbcHandler.<EventEnvelope<Counter.Incremented>, Database>fromFunction(Total::add),
        system);
  }

  private static void add(Database database, EventEnvelope<Counter.Incremented> event) {
    database.run("UPDATE total SET increments = increments + 1");
  }
}
