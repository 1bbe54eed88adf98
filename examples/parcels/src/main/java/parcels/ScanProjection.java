package parcels;

import java.time.Duration;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.Sequence;
import org.apache.pekko.persistence.query.javadsl.EventsByTagQuery;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.RestartSettings;
import org.apache.pekko.stream.javadsl.RestartSource;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** A worker that gives the scans of one tag to the {@link Report}. It knows nothing of Troupe. */
public final class ScanProjection {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final RestartSettings RESTARTS =
      RestartSettings.create(Duration.ofMillis(100), Duration.ofSeconds(5), 0.2);

  private ScanProjection() {}

  /** The stream belongs to the worker's own materializer, and so ends with the worker. */
  public static Behavior<Void> create(String tag, ActorRef report) {
    return Behaviors.setup(
        context -> {
          ActorSystem<Void> system = context.getSystem();
          RestartSource.withBackoff(RESTARTS, () -> count(system, tag, report))
              .runWith(Sink.ignore(), Materializer.createMaterializer(context));
          return Behaviors.empty();
        });
  }

  private static Source<Object, ?> count(ActorSystem<?> system, String tag, ActorRef report) {
    EventsByTagQuery journal =
        PersistenceQuery.get(system)
            .getReadJournalFor(
                EventsByTagQuery.class, system.settings().config().getString("parcels.read-journal"));
    return Source.completionStage(Patterns.ask(report, new Report.GetOffset(tag), TIMEOUT))
        .flatMapConcat(offset -> journal.eventsByTag(tag, Offset.sequence((Long) offset)))
        .mapAsync(1, event -> Patterns.ask(report, countOf(tag, event), TIMEOUT));
  }

  private static Report.Count countOf(String tag, EventEnvelope event) {
    return new Report.Count(
        tag, ((Sequence) event.offset()).value(), ((Parcel.Scanned) event.event()).depot());
  }
}
