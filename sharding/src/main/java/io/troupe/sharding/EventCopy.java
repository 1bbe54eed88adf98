package io.troupe.sharding;

import io.troupe.sharding.internal.plugins.journal.EventStorage;
import io.troupe.sharding.internal.plugins.journal.Names;
import io.troupe.sharding.internal.plugins.journal.Plugins;
import io.troupe.sharding.internal.plugins.journal.Results;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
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
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.Persistence;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.EventAdapter;
import org.apache.pekko.persistence.journal.EventAdapters;
import org.apache.pekko.persistence.journal.Tagged;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.query.javadsl.CurrentPersistenceIdsQuery;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Copies the events of an application from its present journal to the replicated one, with their
 * sequence numbers, timestamps and metadata. A repeated copy takes only the events that are new. So
 * the application can run during the first copy, and must stop only for the last. Its entities must
 * not run on Troupe before the last copy has ended.
 *
 * <pre>{@code
 * EventCopy.run(system, oldReadJournal, event -> Set.of());
 * }</pre>
 */
public final class EventCopy {
  private static final int IDS_AT_ONCE = 16;
  private static final int EVENTS_AT_ONCE = 100;

  private final ExtendedActorSystem system;
  private final CurrentEventsByPersistenceIdQuery from;
  private final Function<Object, Set<String>> tags;
  private final ReplicatedReadJournal replicated;
  private final Serialization serialization;
  private final EventStorage storage;
  private final EventAdapters adapters;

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
    this.storage = EventStorage.direct(system);
    this.adapters = Persistence.get(system).adaptersFor("troupe.sharding.journal");
  }

  /**
   * The result of a copy, an export or an import. What was at the destination before is not
   * counted, except in {@code ids}.
   *
   * @param ids how many persistence ids have or had events
   * @param events how many events were copied now
   * @param snapshots how many snapshots were copied now
   * @param states how many durable states were copied now
   * @param refused the ids that cannot be copied in full, and why
   * @param sends how many durable sends were copied now
   * @param timers how many durable timers were copied now
   * @param keys how many idempotency keys were copied now
   * @param warnings sentences that say which sends, timers and keys were left out, and why
   */
  public record Copied(
      long ids,
      long events,
      long snapshots,
      long states,
      SortedMap<String, String> refused,
      long sends,
      long timers,
      long keys,
      List<String> warnings) {
    private static final Copied NOTHING = new Copied(0, 0, new TreeMap<>());

    public Copied {
      refused = Collections.unmodifiableSortedMap(new TreeMap<>(refused));
      warnings = List.copyOf(warnings);
    }

    /** Makes the result of a copy without sends, timers and keys. */
    public Copied(
        long ids, long events, long snapshots, long states, SortedMap<String, String> refused) {
      this(ids, events, snapshots, states, refused, 0, 0, 0, List.of());
    }

    /** Makes the result of a copy of events alone. */
    public Copied(long ids, long events, SortedMap<String, String> refused) {
      this(ids, events, 0, 0, refused);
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
   * cannot be read or stored; what was copied before stays, and a repeated call continues from
   * there.
   *
   * @param from the read journal of the present plugin
   * @param tags gives each event its tags, as the application does; a read journal does not return
   *     tags
   */
  public static <J extends CurrentPersistenceIdsQuery & CurrentEventsByPersistenceIdQuery>
      CompletionStage<Copied> run(
          ActorSystem<?> system, J from, Function<Object, Set<String>> tags) {
    EventCopy copy = new EventCopy((ExtendedActorSystem) Adapter.toClassic(system), from, tags);
    return from.currentPersistenceIds()
        .mapAsyncUnordered(IDS_AT_ONCE, id -> Results.unwrapped(copy.copy(id)))
        .runWith(Sink.fold(Copied.NOTHING, Copied::and), system);
  }

  private CompletionStage<Copied> copy(String id) {
    try {
      Names.require("persistence id", id);
    } catch (IllegalArgumentException refused) {
      return CompletableFuture.completedStage(
          Copied.refused(id, String.valueOf(refused.getMessage())));
    }
    return Plugins.get(system)
        .forCaller(storage.claim(id))
        .thenCompose(last -> requireSame(id, last).thenCompose(same -> copyAfter(id, last)))
        .thenApply(events -> new Copied(1, events, new TreeMap<>()))
        .exceptionallyCompose(
            failure ->
                Results.causeOf(failure) instanceof Refusal refusal
                    ? CompletableFuture.completedStage(Copied.refused(id, refusal.why))
                    : CompletableFuture.failedStage(failure));
  }

  /** Refuses an id unless its last event here is the one that has this number there. */
  private CompletionStage<Void> requireSame(String id, long last) {
    return Stream.of(from, replicated)
        .map(journal -> journal.currentEventsByPersistenceId(id, last, last))
        .reduce(Source::concat)
        .orElseThrow()
        .map(event -> ByteBuffer.wrap(serialization.serialize(event.event()).get()))
        .runWith(Sink.seq(), system)
        .thenAcceptAsync(
            both -> {
              if (last > 0 && both.size() != 2) {
                throw new Refusal("its event " + last + " is in only one of the journals");
              } else if (last > 0 && !both.get(0).equals(both.get(1))) {
                throw new Refusal("the replicated journal has different events for it");
              }
            },
            Runnable::run);
  }

  /** Returns how many events were copied. */
  private CompletionStage<Long> copyAfter(String id, long last) {
    String writer = UUID.randomUUID().toString();
    return from.currentEventsByPersistenceId(id, last + 1, Long.MAX_VALUE)
        .zipWithIndex()
        .map(each -> requireNumber(each.first(), last + 1 + each.second()))
        .grouped(EVENTS_AT_ONCE)
        .mapAsync(1, events -> write(id, writer, events))
        .runWith(Sink.fold(0L, Long::sum), system)
        .thenApplyAsync(
            events -> {
              if (last + events == 0) {
                throw new Refusal("all of its events were deleted");
              }
              return events;
            },
            Runnable::run);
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

  /** Stores all of the events or none, and returns how many they are. */
  private CompletionStage<Long> write(String id, String writer, List<EventEnvelope> events) {
    List<PersistentRepr> copies = events.stream().map(event -> copyOf(id, writer, event)).toList();
    AtomicWrite write = AtomicWrite.apply(CollectionConverters.asScala(copies).toList());
    return storage
        .write(List.of(write), this::adapted)
        .thenCompose(
            rejections ->
                rejections
                    .get(0)
                    .map(CompletableFuture::<Long>failedStage)
                    .orElseGet(() -> CompletableFuture.completedStage((long) events.size())));
  }

  private PersistentRepr copyOf(String id, String writer, EventEnvelope event) {
    Set<String> all = tags.apply(event.event());
    Object payload = all.isEmpty() ? event.event() : new Tagged(event.event(), all);
    PersistentRepr copy =
        PersistentRepr.apply(
                payload, event.sequenceNr(), id, "", false, ActorRef.noSender(), writer)
            .withTimestamp(event.timestamp());
    return event.getEventMetaData().map(copy::withMetadata).orElse(copy);
  }

  /** Applies the event adapters of the replicated journal, as a persistent actor's write does. */
  private PersistentRepr adapted(PersistentRepr event) {
    EventAdapter adapter = adapters.get(event.payload().getClass());
    return event
        .withPayload(adapter.toJournal(event.payload()))
        .withManifest(adapter.manifest(event.payload()));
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
