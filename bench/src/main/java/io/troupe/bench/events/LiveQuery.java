package io.troupe.bench.events;

import io.troupe.bench.events.Account.Posted;
import io.troupe.testkit.multijvm.Waiting;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.javadsl.EventsByTagQuery;
import org.apache.pekko.stream.KillSwitch;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.javadsl.Keep;
import org.apache.pekko.stream.javadsl.Sink;

/** Has entities store events, and waits until a live query of their new tag has all of them. */
final class LiveQuery implements TimedCall {

  private static final String PREFIX = "live";
  private static final int ENTITIES = 12;
  private static final long MAX_SECONDS = 60;

  /** The baseline's interval between queries. */
  private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Answers answers;
  private final Accounts accounts;
  private final int events;
  private final KillSwitch query;

  /** Completes with the next events of the query, when they are as many as one write has. */
  private volatile CompletableFuture<List<EventEnvelope>> next = new CompletableFuture<>();

  LiveQuery(Application own, int events) {
    String tag = PREFIX + Order.randomId();
    this.answers = own.answers();
    this.accounts = new Accounts(own, Account.TYPE, tag, ENTITIES);
    this.events = events;
    accounts.start(ENTITIES);
    this.query =
        own.readJournal(EventsByTagQuery.class)
            .eventsByTag(tag, Offset.noOffset())
            .grouped(events)
            .viaMat(KillSwitches.single(), Keep.right())
            .to(Sink.foreach(write -> next.complete(write)))
            .run(own.system());
    call(0).toCompletableFuture().join(); // the query first passes the older events of the store
  }

  /** Returns the tag of an entity's events; empty for other entities than these. */
  static Optional<String> tagOf(String entityId) {
    return entityId.startsWith(PREFIX)
        ? Optional.of(entityId.substring(0, entityId.indexOf('-')))
        : Optional.empty();
  }

  /** Commands come at random times, so that they do not follow the rhythm of a query. */
  @Override
  public void before(int number) {
    Waiting.pause(ThreadLocalRandom.current().nextLong(MAX_PAUSE_NANOS));
  }

  @Override
  public CompletionStage<?> call(int number) {
    List<Integer> ids = Order.randomIds(events);
    CompletableFuture<List<EventEnvelope>> found = new CompletableFuture<>();
    next = found;
    return accounts
        .postAll(number % ENTITIES, ids)
        .thenComposeAsync(
            _ ->
                answers.check(
                    found.orTimeout(MAX_SECONDS, TimeUnit.SECONDS), 0, it -> idsOf(it).equals(ids)),
            Runnable::run);
  }

  private static List<Integer> idsOf(List<EventEnvelope> write) {
    return write.stream()
        .map(it -> (Posted) it.event())
        .filter(Posted::isIntact)
        .map(Posted::id)
        .toList();
  }

  @Override
  public void close() {
    query.shutdown();
  }
}
