package io.troupe.bench.entity;

import io.troupe.bench.driver.ResourceUse;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;

/**
 * Entities store ten events a second, in turns with and without one live query that delivers them.
 */
final class SparseEvents implements AutoCloseable {
  private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** The bytes that this process wrote to files and sockets, and its CPU time, for each event. */
  private record Cost(double bytes, double cpuNanos) {}

  private final int shards;
  private final Tallies tallies;
  private final Map<String, Long> askedAtNanos = new ConcurrentHashMap<>();
  private final Queue<Double> delayMillis = new ConcurrentLinkedQueue<>();
  private final AtomicInteger delivered = new AtomicInteger();
  private volatile Offset offset = Offset.noOffset();
  private int written;

  SparseEvents(Path directory, int shards) {
    this.shards = shards;
    this.tallies = new Tallies(directory, false, "troupe.sharding.shards = " + shards);
  }

  static Table table() {
    return new Table()
        .column("shards", "%d")
        .column("KiB for an event", "%.1f")
        .column("KiB added by the query", "%.1f")
        .column("ms of CPU for an event", "%.1f")
        .column("ms added", "%.1f")
        .column("ms from ask to delivery, median", "%.0f")
        .column("99 %", "%.0f");
  }

  /** Prints a row with the medians of the pairs. */
  void run(Duration warmUp, int pairs, Duration turn, Table table) throws IOException {
    Waiting.until("all entities run", TIMEOUT, () -> Optional.of(doAllAnswer()).filter(all -> all));
    besideQuery(warmUp);
    delayMillis.clear();
    List<Cost> alone = new ArrayList<>();
    List<Cost> added = new ArrayList<>();
    for (int pair = 0; pair < pairs; pair++) {
      Cost without = write(turn);
      Cost with = besideQuery(turn);
      alone.add(without);
      added.add(new Cost(with.bytes() - without.bytes(), with.cpuNanos() - without.cpuNanos()));
    }
    Sample delays = new Sample(delayMillis.stream().mapToDouble(Double::doubleValue));
    table.print(
        shards,
        median(alone, Cost::bytes) / 1024,
        median(added, Cost::bytes) / 1024,
        median(alone, Cost::cpuNanos) / 1e6,
        median(added, Cost::cpuNanos) / 1e6,
        delays.median(),
        delays.percentile(99));
  }

  /** An ask may be lost while the store is founded and its leaders spread. */
  private boolean doAllAnswer() {
    List<CompletionStage<Boolean>> answers =
        IntStream.range(0, Tallies.ENTITIES)
            .mapToObj(entity -> tallies.ask(entity, false, Duration.ofSeconds(10)))
            .map(ask -> ask.handle((answer, failure) -> failure == null))
            .toList();
    return !answers.stream().map(it -> it.toCompletableFuture().join()).toList().contains(false);
  }

  private static double median(List<Cost> costs, ToDoubleFunction<Cost> figure) {
    return new Sample(costs.stream().mapToDouble(figure)).median();
  }

  /** The query resumes from its last offset, and must have all events before and after the turn. */
  private Cost besideQuery(Duration turn) throws IOException {
    askedAtNanos.clear();
    ActorSystem<?> node = tallies.nodes().system(0);
    SharedKillSwitch end = KillSwitches.shared("query");
    PersistenceQuery.get(node)
        .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER)
        .eventsBySlices(Tally.TYPE.name(), 0, 1023, offset)
        .via(end.flow())
        .runForeach(event -> onDelivered(event.persistenceId(), event.offset()), node);
    awaitAll();
    Cost cost = write(turn);
    awaitAll();
    end.shutdown();
    return cost;
  }

  private void onDelivered(String persistenceId, Offset at) {
    Long askedAt = askedAtNanos.remove(PersistenceId.extractEntityId(persistenceId));
    if (askedAt != null) {
      delayMillis.add((System.nanoTime() - askedAt) / 1e6);
    }
    offset = at;
    delivered.incrementAndGet();
  }

  private void awaitAll() {
    long endNanos = System.nanoTime() + TIMEOUT.toNanos();
    while (delivered.get() != written) {
      if (System.nanoTime() - endNanos > 0) {
        throw new IllegalStateException("written: " + written + ", but delivered: " + delivered);
      }
      LockSupport.parkNanos(INTERVAL_NANOS);
    }
  }

  private Cost write(Duration turn) throws IOException {
    double events = Math.ceil((double) turn.toNanos() / INTERVAL_NANOS);
    long bytesBefore = writtenBytes();
    ResourceUse before = ResourceUse.now();
    for (int event = 1; event <= events; event++) {
      int entity = written++ % Tallies.ENTITIES;
      askedAtNanos.put(Tally.name(entity), System.nanoTime());
      tallies.ask(entity, true, TIMEOUT).toCompletableFuture().join();
      Waiting.pause(before.wallNanos() + event * INTERVAL_NANOS - System.nanoTime());
    }
    return new Cost(
        (writtenBytes() - bytesBefore) / events,
        ResourceUse.now().minus(before).cpuNanos() / events);
  }

  private static long writtenBytes() throws IOException {
    String key = "wchar: ";
    return Files.readAllLines(Path.of("/proc/self/io")).stream()
        .filter(line -> line.startsWith(key))
        .mapToLong(line -> Long.parseLong(line.substring(key.length())))
        .sum();
  }

  @Override
  public void close() {
    tallies.close();
  }
}
