package io.troupe.bench.entity;

import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Nodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongFunction;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;

/** A thousand tallies on three nodes of Troupe in this JVM. */
final class Tallies implements AutoCloseable {
  static final int ENTITIES = 1_000;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final Nodes nodes;
  private int nextEntity;

  /** Starts the nodes, and after them a client without shards if one is wanted. */
  Tallies(Path directory, boolean hasClient) {
    this(directory, hasClient, "");
  }

  /** Does the same with further settings, in HOCON. */
  Tallies(Path directory, boolean hasClient, String settings) {
    ClusterSpec spec = ClusterSpec.onFreePorts(directory);
    this.nodes =
        new Nodes(
            ClusterSpec.NODES + (hasClient ? 1 : 0),
            node -> ShardingContestant.TROUPE.start(spec, node, settings));
  }

  Nodes nodes() {
    return nodes;
  }

  CompletionStage<Tally.Answer> ask(int entity, boolean isMore, Duration timeout) {
    ClusterSharding sharding =
        ShardingContestant.TROUPE.sharding(nodes.system(entity % ClusterSpec.NODES));
    return Tally.ask(sharding, Tally.name(entity), isMore, 0, timeout);
  }

  /** Has the next entity in turn store an event. One thread calls. */
  CompletionStage<Tally.Answer> writeNext(Duration timeout) {
    nextEntity = (nextEntity + 1) % ENTITIES;
    return ask(nextEntity, true, timeout);
  }

  /** Returns the events in a second that the entities store when one thread asks them in turn. */
  double rate(Duration turn) {
    return rate(turn, passedNanos -> writeNext(TIMEOUT));
  }

  /**
   * Keeps as many requests under way as there are entities, and returns the answers in a second.
   * Unlike in a {@link ClosedLoop}, the calling thread sends all requests.
   *
   * @param send gets the nanoseconds that have passed
   */
  static double rate(Duration turn, LongFunction<CompletionStage<?>> send) {
    Semaphore free = new Semaphore(ENTITIES);
    LongAdder answered = new LongAdder();
    long startNanos = System.nanoTime();
    for (long passed = 0; passed < turn.toNanos(); passed = System.nanoTime() - startNanos) {
      free.acquireUninterruptibly();
      send.apply(passed)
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

  @Override
  public void close() {
    nodes.close();
  }
}
