package io.troupe.bench.events;

import io.troupe.bench.events.Account.Command;
import io.troupe.bench.events.Account.Posted;
import io.troupe.bench.events.Account.Reply;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;
import org.apache.pekko.persistence.typed.PersistenceId;

/** Numbered entities of one type, with a record of what each was sent and has acknowledged. */
final class Accounts {
  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(20);

  /** The requests under way at a time outside of a measurement. */
  private static final int PARALLELISM = 32;

  private final Application nodes;
  private final EntityTypeKey<Command> type;
  private final String prefix;
  private final AtomicIntegerArray sent;
  private final AtomicIntegerArray acknowledged;

  /** The node at which each entity was last seen. */
  private final byte[] homes;

  /** Takes the ids {@code prefix-0} up to, and without, {@code prefix-capacity}. */
  Accounts(Application nodes, EntityTypeKey<Command> type, String prefix, int capacity) {
    this.nodes = nodes;
    this.type = type;
    this.prefix = prefix + "-";
    this.sent = new AtomicIntegerArray(capacity);
    this.acknowledged = new AtomicIntegerArray(capacity);
    this.homes = new byte[capacity];
  }

  /** Has an entity store an event, asked at the given node. */
  CompletionStage<Reply> post(int entity, int node) {
    sent.incrementAndGet(entity);
    return ask(entity, node, Account.Post::random)
        .thenApplyAsync(
            reply -> {
              acknowledged.incrementAndGet(entity);

              return reply;
            },
            Runnable::run);
  }

  /** Asks an entity for what it has in memory. */
  CompletionStage<Reply> get(int entity, int node) {
    return ask(entity, node, Account.Get::new);
  }

  /** Asks an entity for its state, and has it leave memory again. */
  CompletionStage<Reply> wake(int entity) {
    return ask(entity, 0, Account.Stop::new);
  }

  /** Returns the node that ran an entity when {@link #start} asked it. */
  int home(int entity) {
    return homes[entity];
  }

  /** Returns when the first entities are in memory. */
  void start(int count) {
    start(IntStream.range(0, count));
  }

  /** Returns when these entities are in memory. */
  void start(IntStream entities) {
    forEach(
        entities,
        entity ->
            askPatiently(entity, Account.Get::new)
                .thenApply(reply -> homes[entity] = (byte) reply.node()));
  }

  /** Has each entity store so many events and leave memory. */
  void fill(IntStream entities, int events) {
    Requests.forEach(
        nodes.system(0),
        entities,
        Requests.WRITERS,
        entity -> askPatiently(entity, replyTo -> new Account.Fill(events, replyTo)));
  }

  /** Has entities leave memory. */
  void stop(IntStream entities) {
    forEach(entities, entity -> askPatiently(entity, Account.Stop::new));
  }

  private CompletionStage<Reply> askPatiently(
      int entity, Function<ActorRef<Reply>, Command> command) {
    return Requests.patiently(() -> ask(entity, entity % nodes.size(), command));
  }

  private CompletionStage<Reply> ask(
      int entity, int node, Function<ActorRef<Reply>, Command> command) {
    return nodes.sharding(node).entityRefFor(type, prefix + entity).ask(command, ASK_TIMEOUT);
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
        nodes.readJournal(CurrentEventsByPersistenceIdQuery.class);
    LongAdder read = new LongAdder();
    forEach(
        IntStream.range(0, sent.length()).filter(entity -> sent.get(entity) > 0),
        entity ->
            journal
                .currentEventsByPersistenceId(persistenceId(entity), 0, Long.MAX_VALUE)
                .runFold(0L, Accounts::countIntact, nodes.system(0))
                .thenApply(stored -> {
                  checkCount(entity, stored);
                  read.add(stored);
                  return stored;
                }));
    return read.sum();
  }

  /** Fails unless each entity counts as many events as it has acknowledged. */
  void checkCounts() {
    forEach(
        IntStream.range(0, sent.length()),
        entity ->
            askPatiently(entity, Account.Get::new)
                .thenApply(reply -> {
                  checkCount(entity, reply.count());
                  return reply;
                }));
  }

  String persistenceId(int entity) {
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
    Requests.forEach(nodes.system(0), entities, PARALLELISM, request);
  }
}
