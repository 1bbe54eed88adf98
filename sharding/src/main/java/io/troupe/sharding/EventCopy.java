package io.troupe.sharding;

import io.troupe.sharding.plugin.ReplicatedReadJournal;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Copies the events of an application from its present journal to the replicated one, with their
 * sequence numbers. Can be repeated: then it copies what has come since. So the application may run
 * while most is copied, and stands still for the rest only. Its entities must not run on Troupe
 * before the last copy has ended.
 *
 * <pre>{@code
 * EventCopy.run(system, oldReadJournal, event -> Set.of());
 * }</pre>
 */
public final class EventCopy {
  private static final int IDS_AT_ONCE = 16;
  private static final int EVENTS_AT_ONCE = 100;
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final ExtendedActorSystem system;
  private final CurrentEventsByPersistenceIdQuery from;
  private final Function<Object, Set<String>> tags;
  private final ReplicatedReadJournal replicated;
  private final Serialization serialization;

  private EventCopy(
      ExtendedActorSystem system,
      CurrentEventsByPersistenceIdQuery from,
      Function<Object, Set<String>> tags) {
    this.system = system;
    this.from = from;
    this.tags = tags;
    this.replicated =
        PersistenceQuery.get(system)
            .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER);
    this.serialization = SerializationExtension.get(system);
  }

  /**
   * The number of ids and events that were copied.
   *
   * @param ids how many persistence ids there are
   * @param events how many events were copied now
   * @param refused the ids that cannot be copied in full, and why; their events are not counted
   */
  public record Copied(long ids, long events, SortedMap<String, String> refused) {
    private static final Copied NOTHING = new Copied(0, 0, new TreeMap<>());

    public Copied {
      refused = Collections.unmodifiableSortedMap(new TreeMap<>(refused));
    }

    private static Copied refused(String id, String why) {
      return new Copied(1, 0, new TreeMap<>(Map.of(id, why)));
    }

    private Copied and(Copied other) {
      SortedMap<String, String> all = new TreeMap<>(refused);
      all.putAll(other.refused);
      return new Copied(ids + other.ids, events + other.events, all);
    }
  }

  /**
   * Copies everything that {@code from} has and the replicated journal lacks. Fails if an event
   * cannot be read or stored; what was copied before stays, and a repetition goes on behind it.
   *
   * @param from the read journal of the present plugin
   * @param tags gives each event its tags, as the application does; a read journal does not tell
   *     them
   */
  public static <J extends CurrentPersistenceIdsQuery & CurrentEventsByPersistenceIdQuery>
      CompletionStage<Copied> run(
          ActorSystem<?> system, J from, Function<Object, Set<String>> tags) {
    EventCopy copy = new EventCopy((ExtendedActorSystem) Adapter.toClassic(system), from, tags);
    return from.currentPersistenceIds()
        .mapAsyncUnordered(IDS_AT_ONCE, copy::copy)
        .runWith(Sink.fold(Copied.NOTHING, Copied::and), system);
  }

  private CompletionStage<Copied> copy(String id) {
    ActorRef writer =
        system.systemActorOf(EventCopyActor.props(id, tags), "event-copy-" + UUID.randomUUID());
    return ask(writer, new EventCopyActor.GetLast())
        .thenCompose(
            last -> requireSame(id, last).thenCompose(same -> copyBehind(id, last, writer)))
        .thenApply(events -> new Copied(1, events, new TreeMap<>()))
        .exceptionallyCompose(
            failure ->
                failure.getCause() instanceof Refusal refusal
                    ? CompletableFuture.completedStage(Copied.refused(id, refusal.why))
                    : CompletableFuture.failedStage(failure))
        .whenComplete((copied, failure) -> writer.tell(PoisonPill.getInstance(), writer));
  }

  /** Refuses an id unless its last event here is the one that has this number there. */
  private CompletionStage<Void> requireSame(String id, long last) {
    return Stream.of(from, replicated)
        .map(journal -> journal.currentEventsByPersistenceId(id, last, last))
        .reduce(Source::concat)
        .orElseThrow()
        .map(event -> ByteBuffer.wrap(serialization.serialize(event.event()).get()))
        .runWith(Sink.seq(), system)
        .thenAccept(
            both -> {
              if (last > 0 && both.size() != 2) {
                throw new Refusal("its event " + last + " is in only one of the journals");
              } else if (last > 0 && !both.get(0).equals(both.get(1))) {
                throw new Refusal("it has other events here");
              }
            });
  }

  /** Returns how many events were copied. */
  private CompletionStage<Long> copyBehind(String id, long last, ActorRef writer) {
    return from.currentEventsByPersistenceId(id, last + 1, Long.MAX_VALUE)
        .zipWithIndex()
        .map(each -> requireNumber(each.first(), last + 1 + each.second()))
        .grouped(EVENTS_AT_ONCE)
        .mapAsync(1, events -> ask(writer, new EventCopyActor.Write(events)))
        .runWith(Sink.fold(0L, Long::sum), system)
        .thenApply(
            events -> {
              if (last + events == 0) {
                throw new Refusal("all of its events were deleted");
              }
              return events;
            });
  }

  private static EventEnvelope requireNumber(EventEnvelope event, long expected) {
    if (event.sequenceNr() != expected) {
      throw new Refusal(
          expected == 1
              ? "its first events were deleted"
              : "its event " + (expected - 1) + " is followed by " + event.sequenceNr());
    }
    return event;
  }

  private CompletionStage<Long> ask(ActorRef writer, Object message) {
    return Patterns.ask(writer, message, PATIENCE).thenApply(Long.class::cast);
  }

  /** The events of a persistence id cannot be copied with their numbers. */
  private static final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String why;

    private Refusal(String why) {
      super(why);
      this.why = why;
    }
  }
}
