package io.troupe.bench.entity;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.bench.journal.Meter;
import io.troupe.testkit.multijvm.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.jdbc.testkit.javadsl.SchemaUtils;

/**
 * Entities that store one event after the other: on three nodes of Troupe, which keep each event on
 * all of them; on Pekko's Cluster Sharding with a database; or there without any storage, which
 * shows what the entities themselves cost.
 */
public final class StoredEvents implements AutoCloseable {
  public static final String TROUPE = "troupe";
  public static final String POSTGRESQL = "postgresql";

  private record Store(ShardingContestant contestant, int nodes) {}

  private static final Map<String, Store> STORES =
      Map.of(
          TROUPE,
          new Store(ShardingContestant.TROUPE, 3),
          POSTGRESQL,
          new Store(ShardingContestant.DATABASE, 1),
          "postgresql-3",
          new Store(ShardingContestant.DATABASE, 3),
          "nothing",
          new Store(ShardingContestant.PEKKO, 1),
          "nothing-3",
          new Store(ShardingContestant.PEKKO, 3));

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final ShardingContestant contestant;
  private final List<ActorSystem<Void>> nodes = new ArrayList<>();
  private final List<AutoCloseable> others = new ArrayList<>();

  /**
   * Starts the nodes, and the database if need be.
   *
   * @param name one of {@link #names}
   */
  public StoredEvents(String name, Path directory) {
    Store store = Objects.requireNonNull(STORES.get(name), name);
    this.contestant = store.contestant();
    try {
      start(store.nodes(), directory);
    } catch (RuntimeException failed) {
      close();
      throw failed;
    }
  }

  /** Returns the names of all stores. */
  public static List<String> names() {
    return STORES.keySet().stream().sorted().toList();
  }

  private void start(int count, Path directory) {
    boolean hasDatabase = contestant == ShardingContestant.DATABASE;
    Config more =
        ConfigFactory.parseString(
            """
            # Cluster Sharding waits for all nodes, and moves no shard: that would lose requests.
            pekko.cluster.role.%s.min-nr-of-members = %d
            pekko.cluster.sharding.rebalance-interval = 1h
            pekko.cluster.sharding.number-of-shards = 31
            """
                .formatted(ShardingContestant.ROLE, count));
    if (hasDatabase) {
      PostgresServer server = new PostgresServer();
      others.add(server);
      more =
          ConfigFactory.parseString("slick.db.url = \"" + server.url() + "\"").withFallback(more);
    }
    List<Integer> ports = FreePorts.take(count);
    for (int port : ports) {
      nodes.add(EntityNode.start(contestant, port, ports, directory, more));
    }
    if (hasDatabase) {
      SchemaUtils.createIfNotExists(nodes.get(0)).toCompletableFuture().join();
    }
  }

  List<ActorSystem<Void>> nodes() {
    return nodes;
  }

  /** Has each entity store events until {@code meter} is stopping, one after the other. */
  public void write(int entities, Meter meter) {
    IntStream.range(0, entities).forEach(entity -> next(entity, meter));
  }

  private void next(int entity, Meter meter) {
    if (meter.isStopping()) {
      meter.ended();
      return;
    }
    long askedNanos = System.nanoTime();
    ask(entity, true)
        .whenCompleteAsync(
            (answer, failure) -> {
              if (failure != null) {
                meter.failed(failure.toString());
                return;
              }
              meter.acknowledged(entity, System.nanoTime() - askedNanos);
              next(entity, meter);
            },
            Runnable::run);
  }

  private CompletionStage<Tally.Answer> ask(int entity, boolean isMore) {
    return ask(entity, isMore, TIMEOUT);
  }

  CompletionStage<Tally.Answer> ask(int entity, boolean isMore, Duration timeout) {
    return contestant
        .sharding(nodes.get(entity % nodes.size()))
        .entityRefFor(Tally.TYPE, "tally-" + entity)
        .ask(replyTo -> new Tally.Count(isMore, 0, replyTo), timeout);
  }

  /** Returns how many events each entity has. */
  public long[] counts(int entities) {
    return IntStream.range(0, entities)
        .mapToLong(entity -> ask(entity, false).toCompletableFuture().join().count())
        .toArray();
  }

  @Override
  public void close() {
    nodes.forEach(ActorSystem::terminate);
    nodes.forEach(node -> node.getWhenTerminated().toCompletableFuture().join());
    others.forEach(
        other -> {
          try {
            other.close();
          } catch (Exception e) {
            throw new IllegalStateException(e);
          }
        });
  }
}
