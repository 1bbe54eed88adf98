package io.troupe.bench.entity;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Nodes;
import io.troupe.bench.driver.Pairs;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Entities write as fast as they can, in turns with and without live queries. Each query follows a
 * quiet actor of its own, and these write a few events in all turns.
 */
final class IdleQueries implements AutoCloseable {

  private static final int QUIET_EVENTS_PER_SECOND = 20;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private enum Kind {
    TAG,
    SLICES,
    ID
  }

  /** Stores an event for each message, with its entity type as the tag. */
  private static final class Quiet extends EventSourcedBehavior<ActorRef<Done>, String, Done> {
    private final String type;

    private Quiet(String type) {
      super(PersistenceId.of(type, "a"));
      this.type = type;
    }

    @Override
    public Done emptyState() {
      return Done.getInstance();
    }

    @Override
    public CommandHandler<ActorRef<Done>, String, Done> commandHandler() {
      return (state, replyTo) -> Effect().persist("event").thenReply(replyTo, done -> done);
    }

    @Override
    public EventHandler<Done, String> eventHandler() {
      return (state, event) -> state;
    }

    @Override
    public Set<String> tagsFor(String event) {
      return Set.of(type);
    }
  }

  private final Tallies busy;
  private final Nodes nodes;
  private final List<ActorRef<ActorRef<Done>>> quiet = new ArrayList<>();
  private final int[] written;

  private int nextQuiet;

  /** Starts three nodes with all shards, and one with none. */
  IdleQueries(Path directory, int queries) {
    this.busy = new Tallies(directory, true);
    this.nodes = busy.nodes();
    for (int i = 0; i < queries; i++) {
      quiet.add(nodes.system(0).systemActorOf(new Quiet(typeOf(i)), typeOf(i), Props.empty()));
    }
    this.written = new int[queries];
  }

  private static String typeOf(int query) {
    return "Quiet" + query;
  }

  /** Prints a line for each kind of query on each kind of node. */
  void run(Duration warmUp, int pairs, Duration turn) {
    System.out.printf("warming up for %d s ...%n%n", warmUp.toSeconds());
    IntStream.range(0, quiet.size())
        .mapToObj(i -> writeQuiet())
        .toList()
        .forEach(it -> it.toCompletableFuture().join());
    for (Kind kind : Kind.values()) {
      rateBeside(kind, nodes.system(0), warmUp.dividedBy(Kind.values().length));
    }
    Table table =
        new Table()
            .text("queries by")
            .text("their node has")
            .column("events/s without", "%,.0f")
            .column("with", "%,.0f")
            .column("kept, median", "%.0f %%")
            .column("range");
    for (Kind kind : Kind.values()) {
      measure(kind, nodes.system(0), "all shards", pairs, turn, table);
      measure(kind, nodes.system(ClusterSpec.NODES), "no shard", pairs, turn, table);
    }
  }

  private void measure(
      Kind kind, ActorSystem<?> node, String shards, int pairs, Duration turn, Table table) {
    Pairs rates = new Pairs(pairs, () -> rate(turn), () -> rateBeside(kind, node, turn));
    Sample kept = new Sample(rates.map((without, with) -> 100 * with / without));
    table.print(
        kind.name().toLowerCase(Locale.ROOT),
        shards,
        rates.meanWithout(),
        rates.meanWith(),
        kept.percentile(50),
        kept.range("%.0f to %.0f %%", 0, 100));
  }

  /** The queries have caught up before the turn, and must have delivered every event after it. */
  private double rateBeside(Kind kind, ActorSystem<?> node, Duration turn) {
    SharedKillSwitch end = KillSwitches.shared("queries");
    AtomicIntegerArray delivered = new AtomicIntegerArray(quiet.size());
    for (int i = 0; i < quiet.size(); i++) {
      int query = i;
      source(kind, node, typeOf(i))
          .via(end.flow())
          .runForeach(event -> delivered.incrementAndGet(query), node);
    }
    awaitAll(delivered);
    double rate = rate(turn);
    awaitAll(delivered);
    end.shutdown();
    return rate;
  }

  private static Source<?, NotUsed> source(Kind kind, ActorSystem<?> node, String type) {
    ReplicatedReadJournal queries =
        PersistenceQuery.get(node)
            .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER);
    return switch (kind) {
      case TAG -> queries.eventsByTag(type, Offset.noOffset());
      case SLICES -> queries.eventsBySlices(type, 0, 1023, Offset.noOffset());
      case ID -> queries.eventsByPersistenceId(type + "|a", 0, Long.MAX_VALUE);
    };
  }

  private void awaitAll(AtomicIntegerArray delivered) {
    long endNanos = System.nanoTime() + TIMEOUT.toNanos();
    while (IntStream.range(0, written.length).anyMatch(i -> delivered.get(i) != written[i])) {
      if (System.nanoTime() - endNanos > 0) {
        throw new IllegalStateException(
            "written: " + Arrays.toString(written) + ", but delivered: " + delivered);
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
    }
  }

  /** Returns the events in a second, of which a few are those of the quiet actors. */
  private double rate(Duration turn) {
    AtomicLong quietEvents = new AtomicLong();
    return Tallies.rate(
        turn,
        passedNanos -> {
          if (quietEvents.get() >= passedNanos * QUIET_EVENTS_PER_SECOND / 1_000_000_000) {
            return busy.writeNext(TIMEOUT);
          }
          quietEvents.incrementAndGet();
          return writeQuiet();
        });
  }

  private CompletionStage<?> writeQuiet() {
    nextQuiet = (nextQuiet + 1) % quiet.size();
    written[nextQuiet]++;
    return AskPattern.<ActorRef<Done>, Done>ask(
        quiet.get(nextQuiet), replyTo -> replyTo, TIMEOUT, nodes.system(0).scheduler());
  }

  @Override
  public void close() {
    busy.close();
  }
}
