package io.troupe.bench.events;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.testkit.multijvm.FreePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.jdbc.testkit.javadsl.SchemaUtils;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.jspecify.annotations.Nullable;

/** A running {@link Deployment}: its nodes in this JVM, and its database beside it. */
final class Nodes implements AutoCloseable {
  private final Store store;
  private final List<ActorSystem<Void>> systems = new ArrayList<>();
  private final List<ClusterSharding> shardings = new ArrayList<>();
  private final @Nullable Postgres database;

  /** Starts all, with their data below an existing directory. */
  Nodes(Deployment deployment, Path directory) {
    this.store = deployment.store();
    this.database =
        store == Store.POSTGRESQL ? new Postgres(directory, deployment.standbys()) : null;
    try {
      List<Integer> ports = FreePorts.take(deployment.nodes());
      ports.forEach(port -> start(config(port, ports, directory)));
      if (database != null) {
        SchemaUtils.createIfNotExists(systems.get(0)).toCompletableFuture().join();
      }
    } catch (RuntimeException failed) {
      close();
      throw failed;
    }
  }

  private void start(Config config) {
    int node = systems.size();
    ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "accounts", config);
    systems.add(system);
    ClusterSharding sharding = store.sharding(system);
    shardings.add(sharding);
    for (EntityTypeKey<Account.Command> type : List.of(Account.TYPE, Account.UNDER_LEASE)) {
      sharding.init(
          Entity.of(
              type,
              context ->
                  new Account(
                      PersistenceId.of(type.name(), context.getEntityId()),
                      node,
                      store != Store.NOTHING)));
    }
  }

  private Config config(int port, List<Integer> ports, Path directory) {
    String seeds =
        ports.stream()
            .map(each -> "\"pekko://accounts@127.0.0.1:" + each + "\"")
            .collect(Collectors.joining(", "));
    Config places =
        ConfigFactory.parseMap(
            database == null
                ? Map.of("troupe.data-dir", directory.toString())
                : Map.of(
                    "pekko-persistence-jdbc.shared-databases.slick.db.url",
                    database.url() + "&reWriteBatchedInserts=true"));
    return ConfigFactory.load(
        ConfigFactory.parseString(
                """
                pekko {
                  loglevel = WARNING
                  actor.provider = cluster
                  actor.serialization-bindings { "%s" = jackson-cbor }
                  remote.artery.canonical { hostname = "127.0.0.1", port = %d }
                  cluster {
                    seed-nodes = [%s]
                    jmx.multi-mbeans-in-same-jvm = on
                    # Cluster Sharding waits for all nodes, and moves no shard: that would lose requests.
                    min-nr-of-members = %d
                    sharding { rebalance-interval = 1h, number-of-shards = 31 }
                    # Entities stay in memory while the other contestants have their turns.
                    sharding.passivation.strategy = none
                  }
                }
                """
                    .formatted(Account.Cbor.class.getName(), port, seeds, ports.size()))
            .withFallback(places)
            .withFallback(store.config()));
  }

  Store store() {
    return store;
  }

  int size() {
    return systems.size();
  }

  ActorSystem<Void> system(int node) {
    return systems.get(node);
  }

  ClusterSharding sharding(int node) {
    return shardings.get(node);
  }

  /** Returns the settings that decide the result, and fails if a standby has been lost. */
  String checkedSettings() {
    Config config = system(0).settings().config();
    if (database != null) {
      database.awaitStandbys();
      return database.settings();
    }
    return store == Store.TROUPE && config.hasPath(Store.UNDER_LEASE)
        ? "under-lease=" + config.getStringList(Store.UNDER_LEASE)
        : "";
  }

  @Override
  public void close() {
    systems.forEach(ActorSystem::terminate);
    systems.forEach(system -> system.getWhenTerminated().toCompletableFuture().join());
    if (database != null) {
      database.close();
    }
  }
}
