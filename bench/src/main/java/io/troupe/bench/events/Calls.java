package io.troupe.bench.events;

import io.troupe.bench.driver.ClosedLoop.Done;
import io.troupe.bench.events.Documents.Checksum;
import io.troupe.bench.events.Documents.Draft;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.testkit.multijvm.Waiting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.jspecify.annotations.Nullable;

/** The lone caller of {@link Call}s. It goes round entities on all nodes. Not thread-safe. */
final class Calls {

  private static final int ENTITIES = 30;
  private static final int LEAST_CALLS = 5;
  private static final int EVENTS_IN_FILL = 1_000;

  /** The entities of a recovery have about so many events together, if they are three or more. */
  private static final int EVENTS_TO_RECOVER = 60_000;

  /** An ask would be lost if it met its entity while that stops. */
  private static final long STOP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Application own;
  private final Map<Call, TimedCall> prepared = new HashMap<>();
  private @Nullable Pages pages;
  private int preparations;

  /** Starts the types that only calls use. All nodes need them. */
  Calls(Application own) {
    this.own = own;
    ClusterSharding sharding = own.sharding();
    start(sharding, Documents.AS_EVENT, Documents.AsEvent::new);
    start(sharding, Documents.AS_SNAPSHOT, Documents.AsSnapshot::new);
    start(sharding, Documents.AS_STATE, Documents.AsState::new);
    Teller.start(own.store(), sharding);
    if (sharding instanceof ReplicatedSharding troupe) {
      Pages.start(troupe);
    }
  }

  private static void start(
      ClusterSharding sharding,
      EntityTypeKey<Documents.Command> type,
      Function<PersistenceId, Behavior<Documents.Command>> behavior) {
    sharding.init(
        Entity.of(type, it -> behavior.apply(PersistenceId.of(type.name(), it.getEntityId()))));
  }

  /** Stores what a call reads, and starts the entities that it writes to. */
  void prepare(Call call) {
    prepared.computeIfAbsent(call, this::create);
  }

  /** Makes a prepared call for some seconds. The first call that fails ends the turn. */
  Done run(Call call, double seconds) {
    Histogram latencies = new Histogram(3);
    long startNanos = System.nanoTime();
    int failures = 0;
    try (TimedCall timed = Objects.requireNonNull(prepared.get(call))) {
      for (int number = 0;
          number < LEAST_CALLS || System.nanoTime() - startNanos < seconds * 1e9;
          number++) {
        timed.before(number);
        long sentNanos = System.nanoTime();
        timed.call(number).toCompletableFuture().join();
        latencies.recordValue(System.nanoTime() - sentNanos);
      }
    } catch (CompletionException counted) {
      failures++;
    }
    // A live query has ended. After a failure, nobody knows what the entities have stored.
    if (call.kind() == Call.Kind.LIVE || failures > 0) {
      prepared.remove(call);
    }
    return new Done(latencies.getTotalCount(), failures, latencies, System.nanoTime() - startNanos);
  }

  private TimedCall create(Call call) {
    String prefix = "call" + ++preparations;
    int size = call.size();
    return switch (call.kind()) {
      case PERSIST -> writes(prefix, size);
      case EVENT -> saves(Documents.AS_EVENT, prefix, size);
      case STATE -> saves(Documents.AS_STATE, prefix, size);
      case SNAPSHOT -> saves(Documents.AS_SNAPSHOT, prefix, size);
      case FROM_STATE -> loads(Documents.AS_STATE, prefix, size);
      case FROM_SNAPSHOT -> loads(Documents.AS_SNAPSHOT, prefix, size);
      case RECOVERY -> replays(prefix, size);
      case PAGE -> {
        pages = Objects.requireNonNullElseGet(pages, () -> new Pages(own));
        yield pages.of(size);
      }
      case LIVE -> new LiveQuery(own, size);
      case KEYED -> new TellerCalls(own, prefix).keyedAsks(size);
      case SEND -> new TellerCalls(own, prefix).sends(size);
    };
  }

  private TimedCall writes(String prefix, int events) {
    Accounts accounts =
        new Accounts(own, Account.TYPE, Application.WITHOUT_SNAPSHOTS + prefix, ENTITIES);
    accounts.start(ENTITIES);
    return number ->
        events == 1
            ? accounts.post(number % ENTITIES)
            : accounts.postAll(number % ENTITIES, Order.randomIds(events));
  }

  private TimedCall saves(EntityTypeKey<Documents.Command> type, String prefix, int bytes) {
    List<Draft> drafts = drafts(bytes, ENTITIES + 1); // so an entity's next document is another
    List<Checksum> checksums = drafts.stream().map(it -> it.document().checksum()).toList();
    TimedCall saves =
        number ->
            save(
                document(type, prefix, number % ENTITIES),
                drafts.get(number % drafts.size()),
                checksums.get(number % drafts.size()));
    IntStream.range(0, ENTITIES).forEach(number -> Waiting.get(saves.call(number)));
    return saves;
  }

  private TimedCall loads(EntityTypeKey<Documents.Command> type, String prefix, int bytes) {
    List<Draft> drafts = drafts(bytes, ENTITIES);
    List<Checksum> checksums = drafts.stream().map(it -> it.document().checksum()).toList();
    IntFunction<CompletionStage<?>> wake =
        entity ->
            own.answers()
                .check(
                    document(type, prefix, entity).ask(Documents.Stop::new, Accounts.ASK_TIMEOUT),
                    0,
                    checksums.get(entity)::equals);
    for (int entity = 0; entity < ENTITIES; entity++) {
      Waiting.get(save(document(type, prefix, entity), drafts.get(entity), checksums.get(entity)));
      Waiting.get(wake.apply(entity));
    }
    return recoveries(ENTITIES, wake);
  }

  private static List<Draft> drafts(int bytes, int count) {
    return Order.randomIds(count).stream().map(id -> new Draft(id, bytes)).toList();
  }

  private EntityRef<Documents.Command> document(
      EntityTypeKey<Documents.Command> type, String prefix, int entity) {
    return own.sharding().entityRefFor(type, prefix + "-" + entity);
  }

  private CompletionStage<?> save(
      EntityRef<Documents.Command> entity, Draft draft, Checksum expected) {
    return own.answers()
        .check(
            entity.<Checksum>ask(
                replyTo -> new Documents.Save(draft, replyTo), Accounts.ASK_TIMEOUT),
            1,
            expected::equals);
  }

  private TimedCall replays(String prefix, int events) {
    int entities = Math.clamp(EVENTS_TO_RECOVER / events, 3, ENTITIES);
    Accounts accounts =
        new Accounts(own, Account.TYPE, Application.WITHOUT_SNAPSHOTS + prefix, entities);
    accounts.start(entities);
    for (int left = events; left > 0; left -= EVENTS_IN_FILL) {
      int count = Math.min(left, EVENTS_IN_FILL);
      Requests.forEach(
          own.system(),
          IntStream.range(0, entities),
          entities,
          entity -> accounts.postAll(entity, Order.randomIds(count)));
    }
    accounts.stop(IntStream.range(0, entities));
    return recoveries(entities, entity -> accounts.wake(entity, events));
  }

  /** Asks sleeping entities in turn, which stop again after their answers. */
  private static TimedCall recoveries(int entities, IntFunction<CompletionStage<?>> wake) {
    return new TimedCall() {
      @Override
      public void before(int number) {
        Waiting.pause(number == 0 ? STOP_NANOS : STOP_NANOS / (entities - 1));
      }

      @Override
      public CompletionStage<?> call(int number) {
        return wake.apply(number % entities);
      }
    };
  }
}
