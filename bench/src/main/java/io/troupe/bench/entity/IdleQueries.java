package io.troupe.bench.entity;

import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.testkit.multijvm.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
public final class IdleQueries implements AutoCloseable {
  private static final int NODES = 3;
  private static final int ENTITIES = 1_000;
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

  private final List<ActorSystem<Void>> nodes = new ArrayList<>();
  private final List<ActorRef<ActorRef<Done>>> quiet = new ArrayList<>();
  private final int[] written;
  private int nextEntity;
  private int nextQuiet;

  /** Starts three nodes with all shards, and one with none. */
  public IdleQueries(Path directory, int queries) {
    List<Integer> ports = FreePorts.take(NODES);
    Stream.concat(ports.stream(), Stream.of(0))
        .forEach(
            port -> nodes.add(EntityNode.start(ShardingContestant.TROUPE, port, ports, directory)));
    for (int i = 0; i < queries; i++) {
      quiet.add(nodes.get(0).systemActorOf(new Quiet(typeOf(i)), typeOf(i), Props.empty()));
    }
    this.written = new int[queries];
  }

  private static String typeOf(int query) {
    return "Quiet" + query;
  }

  /** Prints a line for each kind of query on each kind of node. */
  public void run(Duration warmUp, int pairs, Duration turn) {
    System.out.printf("warming up for %d s ...%n%n", warmUp.toSeconds());
    IntStream.range(0, quiet.size())
        .mapToObj(i -> writeQuiet())
        .toList()
        .forEach(it -> it.toCompletableFuture().join());
    for (Kind kind : Kind.values()) {
      rateBeside(kind, nodes.get(0), warmUp.dividedBy(Kind.values().length));
    }
    System.out.println(
        "| queries by | their node has | events/s without | with | kept, median | range |");
    System.out.println("|---|---|--:|--:|--:|--:|");
    for (Kind kind : Kind.values()) {
      measure(kind, nodes.get(0), "all shards", pairs, turn);
      measure(kind, nodes.get(NODES), "no shard", pairs, turn);
    }
  }

  /** Every other pair has its turns the other way round. */
  private void measure(Kind kind, ActorSystem<?> node, String shards, int pairs, Duration turn) {
    double[] without = new double[pairs];
    double[] with = new double[pairs];
    for (int pair = 0; pair < pairs; pair++) {
      if (pair % 2 == 0) {
        without[pair] = rate(turn);
      }
      with[pair] = rateBeside(kind, node, turn);
      if (pair % 2 == 1) {
        without[pair] = rate(turn);
      }
    }
    double[] kept =
        IntStream.range(0, pairs).mapToDouble(i -> 100 * with[i] / without[i]).sorted().toArray();
    System.out.printf(
        "| %s | %s | %,.0f | %,.0f | %.0f %% | %.0f to %.0f %% |%n",
        kind.name().toLowerCase(Locale.ROOT),
        shards,
        Arrays.stream(without).average().orElseThrow(),
        Arrays.stream(with).average().orElseThrow(),
        kept[pairs / 2],
        kept[0],
        kept[pairs - 1]);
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

  /** Keeps as many asks under way as there are entities; returns the events in a second. */
  private double rate(Duration turn) {
    Semaphore free = new Semaphore(ENTITIES);
    LongAdder answered = new LongAdder();
    long startNanos = System.nanoTime();
    long quietEvents = 0;
    for (long passed = 0; passed < turn.toNanos(); passed = System.nanoTime() - startNanos) {
      free.acquireUninterruptibly();
      boolean isQuiet = quietEvents < passed * QUIET_EVENTS_PER_SECOND / 1_000_000_000;
      quietEvents += isQuiet ? 1 : 0;
      (isQuiet ? writeQuiet() : writeBusy())
          .whenCompleteAsync(
              (answer, failure) -> {
                answered.add(failure == null ? 1 : 0);
                free.release();
              },
              Runnable::run);
    }
    free.acquireUninterruptibly(ENTITIES);
    return answered.sum() * 1e9 / (System.nanoTime() - startNanos);
  }

  private CompletionStage<?> writeBusy() {
    nextEntity = (nextEntity + 1) % ENTITIES;
    return ShardingContestant.TROUPE
        .sharding(nodes.get(nextEntity % NODES))
        .entityRefFor(Tally.TYPE, "tally-" + nextEntity)
        .<Tally.Answer>ask(replyTo -> new Tally.Count(true, 0, replyTo), TIMEOUT);
  }

  private CompletionStage<?> writeQuiet() {
    nextQuiet = (nextQuiet + 1) % quiet.size();
    written[nextQuiet]++;
    return AskPattern.<ActorRef<Done>, Done>ask(
        quiet.get(nextQuiet), replyTo -> replyTo, TIMEOUT, nodes.get(0).scheduler());
  }

  @Override
  public void close() {
    nodes.forEach(ActorSystem::terminate);
    nodes.forEach(node -> node.getWhenTerminated().toCompletableFuture().join());
  }
}
