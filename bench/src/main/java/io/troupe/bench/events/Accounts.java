package io.troupe.bench.events;

import io.troupe.bench.events.Account.Command;
import io.troupe.bench.events.Account.Posted;
import io.troupe.bench.events.Account.Reply;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.typed.PersistenceId;

/**
 * Numbered entities of one type, with a record of what each was sent and has acknowledged. An
 * answer must come from the entity that was asked, and count all events that this JVM had heard of
 * before.
 */
final class Accounts {
  static final Duration ASK_TIMEOUT = Duration.ofSeconds(20);

  /** The requests under way at a time outside of a measurement. */
  private static final int PARALLELISM = 32;

  private final Application own;
  private final EntityTypeKey<Command> type;
  private final String prefix;
  private final AtomicIntegerArray sent;
  private final AtomicIntegerArray acknowledged;

  /** The highest count in each entity's answers. */
  private final AtomicIntegerArray heard;

  /** Takes the ids {@code prefix-0} up to, and without, {@code prefix-capacity}. */
  Accounts(Application own, EntityTypeKey<Command> type, String prefix, int capacity) {
    this.own = own;
    this.type = type;
    this.prefix = prefix + "-";
    this.sent = new AtomicIntegerArray(capacity);
    this.acknowledged = new AtomicIntegerArray(capacity);
    this.heard = new AtomicIntegerArray(capacity);
  }

  /** Has an entity store an event. */
  CompletionStage<Reply> post(int entity) {
    int id = Order.randomId();
    return write(entity, 1, id, replyTo -> new Account.Post(id, Order.of(id), replyTo));
  }

  /** Has an entity store the orders with these ids in one write. */
  CompletionStage<Reply> postAll(int entity, List<Integer> ids) {
    return write(entity, ids.size(), ids.getLast(), replyTo -> new Account.PostAll(ids, replyTo));
  }

  private CompletionStage<Reply> write(
      int entity, int events, int lastId, Function<ActorRef<Reply>, Command> command) {
    sent.addAndGet(entity, events);
    return askAndCheck(entity, events, command, reply -> reply.lastId() == lastId);
  }

  private CompletionStage<Reply> askAndCheck(
      int entity,
      int events,
      Function<ActorRef<Reply>, Command> command,
      Predicate<Reply> isRight) {
    int least = heard.get(entity) + events;
    return own.answers()
        .check(
            ask(entity, command),
            events,
            reply ->
                reply.entityId().equals(prefix + entity)
                    && reply.count() >= least
                    && isRight.test(reply))
        .thenApplyAsync(
            reply -> {
              acknowledged.addAndGet(entity, events);
              heard.accumulateAndGet(entity, (int) reply.count(), Math::max);
              return reply;
            },
            Runnable::run);
  }

  /** Asks an entity for what it has in memory. */
  CompletionStage<Reply> get(int entity) {
    return askAndCheck(entity, 0, Account.Get::new, _ -> true);
  }

  /** Asks an entity that must have so many events for its state, and has it leave memory. */
  CompletionStage<Reply> wake(int entity, int events) {
    return askAndCheck(entity, 0, Account.Stop::new, reply -> reply.count() == events);
  }

  /** Returns when the first entities are in memory. */
  void start(int count) {
    start(IntStream.range(0, count));
  }

  /** Returns when these entities are in memory. */
  void start(IntStream entities) {
    forEach(entities, entity -> askPatiently(entity, Account.Get::new));
  }

  /** Has entities leave memory. */
  void stop(IntStream entities) {
    forEach(entities, entity -> askPatiently(entity, Account.Stop::new));
  }

  private CompletionStage<Reply> askPatiently(
      int entity, Function<ActorRef<Reply>, Command> command) {
    return Requests.patiently(() -> ask(entity, command));
  }

  private CompletionStage<Reply> ask(int entity, Function<ActorRef<Reply>, Command> command) {
    return own.sharding().entityRefFor(type, prefix + entity).ask(command, ASK_TIMEOUT);
  }

  /** Returns the numbers of events that each entity was sent and has acknowledged, as one word. */
  String writes() {
    return IntStream.range(0, sent.length())
        .mapToObj(entity -> sent.get(entity) + "," + acknowledged.get(entity))
        .collect(Collectors.joining(","));
  }

  /** Adds the {@link #writes} of callers in another JVM. */
  void addWrites(String writes) {
    String[] counts = writes.split(",", -1);
    for (int entity = 0; entity < sent.length(); entity++) {
      sent.addAndGet(entity, Integer.parseInt(counts[2 * entity]));
      acknowledged.addAndGet(entity, Integer.parseInt(counts[2 * entity + 1]));
    }
  }

  /**
   * Reads all events from the journal, and returns their number.
   *
   * @throws java.util.concurrent.CompletionException if one is missing, changed or surplus
   */
  long readBack() {
    CurrentEventsByPersistenceIdQuery journal =
        own.readJournal(CurrentEventsByPersistenceIdQuery.class);
    LongAdder read = new LongAdder();
    forEach(
        IntStream.range(0, sent.length()).filter(entity -> sent.get(entity) > 0),
        entity ->
            journal
                .currentEventsByPersistenceId(persistenceId(entity), 0, Long.MAX_VALUE)
                .runFold(0L, Accounts::countIntact, own.system())
                .thenApply(stored -> {
                  checkCount(entity, stored);
                  read.add(stored);
                  return stored;
                }));
    return read.sum();
  }

  private String persistenceId(int entity) {
    return PersistenceId.of(type.name(), prefix + entity).id();
  }

  private static long countIntact(long before, EventEnvelope next) {
    if (next.event() instanceof Posted event && event.number() == before + 1 && event.isIntact()) {
      return before + 1;
    }
    throw new IllegalStateException(
        "event %d of %s is not what was written: %s"
            .formatted(before + 1, next.persistenceId(), next.event()));
  }

  private void checkCount(int entity, long stored) {
    if (stored < acknowledged.get(entity) || stored > sent.get(entity)) {
      throw new IllegalStateException(
          "%s was sent %d events and acknowledged %d, but the journal has %d"
              .formatted(
                  persistenceId(entity), sent.get(entity), acknowledged.get(entity), stored));
    }
  }

  private <T> void forEach(IntStream entities, IntFunction<CompletionStage<T>> request) {
    Requests.forEach(own.system(), entities, PARALLELISM, request);
  }
}
