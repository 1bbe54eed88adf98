package io.troupe.bench.events;

import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.ResourceUse;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.pekko.persistence.query.javadsl.CurrentEventsByPersistenceIdQuery;

/**
 * Writers at full speed, and one reader. A request of a writer gives a running entity ten long
 * events, or stores new entities of the {@link History}, always in the same proportion.
 */
final class FillLoad {
  static final int RUNNING = 20_000;

  /** The event of a sleeping entity has 1,500 bytes. */
  private static final int SLEEPING_TEXT_LENGTH = 1_469;

  private static final int WRITERS = 128;
  private static final int NEW_IN_REQUEST = 10;
  private static final Executor AFTER_A_PAUSE =
      CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS, Runnable::run);

  private final Application nodes;
  private final Accounts running;
  private final long allBytes;
  private final int allIds;
  private final AtomicInteger ids = new AtomicInteger();
  private final AtomicLong events = new AtomicLong();
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLong answeredNanos = new AtomicLong();
  private final AtomicLong silenceNanos = new AtomicLong();
  private final AtomicLong readNanos = new AtomicLong();
  private ClosedLoop writers = new ClosedLoop(0);
  private ClosedLoop reader = new ClosedLoop(0);
  private ResourceUse before = ResourceUse.now();

  /** When the events have {@code allBytes}, the history has {@code allIds}. */
  FillLoad(Application nodes, Accounts running, long allBytes, int allIds) {
    this.nodes = nodes;
    this.running = running;
    this.allBytes = allBytes;
    this.allIds = allIds;
  }

  void start() {
    running.start(RUNNING);
    History history = new History(nodes.system(0));
    CurrentEventsByPersistenceIdQuery journal =
        nodes.readJournal(CurrentEventsByPersistenceIdQuery.class);
    before = ResourceUse.now();
    answeredNanos.set(System.nanoTime());
    events.set(0);
    writers = new ClosedLoop(WRITERS).ask((caller, number) -> write(history));
    reader = new ClosedLoop(1).ask((caller, number) -> read(journal));
  }

  private CompletionStage<?> write(History history) {
    if (ids.get() >= Math.min(1, (double) bytes.get() / allBytes) * allIds) {
      return running
          .postLong(ThreadLocalRandom.current().nextInt(RUNNING))
          .thenRunAsync(
              () -> answered(Account.LONG_EVENTS, Account.LONG_TEXT_LENGTH), Runnable::run);
    }
    int first = ids.getAndAdd(NEW_IN_REQUEST);
    return CompletableFuture.allOf(
            IntStream.range(first, first + NEW_IN_REQUEST)
                .mapToObj(id -> history.add(id, SLEEPING_TEXT_LENGTH).toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new))
        .thenRun(() -> answered(NEW_IN_REQUEST, SLEEPING_TEXT_LENGTH));
  }

  private void answered(int count, int textLength) {
    long now = System.nanoTime();
    silenceNanos.accumulateAndGet(now - answeredNanos.getAndAccumulate(now, Math::max), Math::max);
    events.addAndGet(count);
    bytes.addAndGet((long) count * Account.eventBytes(textLength));
  }

  /** Reads the first event of a running entity. */
  private CompletionStage<?> read(CurrentEventsByPersistenceIdQuery journal) {
    long began = System.nanoTime();
    return journal
        .currentEventsByPersistenceId(
            running.persistenceId(ThreadLocalRandom.current().nextInt(RUNNING)), 1, 1)
        .run(nodes.system(0))
        .thenRun(() -> readNanos.accumulateAndGet(System.nanoTime() - began, Math::max))
        .thenRunAsync(() -> {}, AFTER_A_PAUSE);
  }

  /** Returns the number of entities in the history. */
  int ids() {
    return ids.get();
  }

  /** Returns the figures of the time after the last call. */
  MeasuredRun takeFigures() {
    if (!writers.failures().isEmpty() || !reader.failures().isEmpty()) {
      stop(); // throws the first failure
    }
    ResourceUse now = ResourceUse.now();
    ResourceUse used = now.minus(before);
    before = now;
    long silence = Math.max(silenceNanos.getAndSet(0), now.wallNanos() - answeredNanos.get());
    return MeasuredRun.of(Math.max(1, events.getAndSet(0)), writers.takeLatencies(), used, Map.of())
        .with(Figure.SECONDS, used.wallNanos() / 1e9)
        .with(Figure.SILENCE_MILLIS, silence / 1e6)
        .with(Figure.READ_MILLIS, readNanos.getAndSet(0) / 1e6)
        .with(Figure.GIGABYTES, bytes.get() / 1e9);
  }

  void stop() {
    writers.stop();
    reader.stop();
  }
}
