package io.troupe.bench.events;

import com.typesafe.config.Config;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Nodes;
import io.troupe.testkit.multijvm.FreePorts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.jdbc.testkit.javadsl.SchemaUtils;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.ReadJournal;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.jspecify.annotations.Nullable;

/** A running {@link Deployment}: its nodes in this JVM, and its database beside it. */
final class Application implements AutoCloseable {
  private static final String SYSTEM = "accounts";

  /** Entities whose ids begin with this take no snapshots. */
  static final String WITHOUT_SNAPSHOTS = "plain";

  private final Store store;
  private final int shards;
  private final ClusterSpec spec;
  private Nodes nodes;
  private final List<ClusterSharding> shardings = new ArrayList<>();
  private final @Nullable Postgres database;

  /** Starts all, with their data below an existing directory. */
  Application(Deployment deployment, Path directory) {
    this.store = deployment.store();
    this.database =
        store == Store.POSTGRESQL ? new Postgres(directory, deployment.standbys()) : null;
    this.shards = deployment.shards();
    this.spec = new ClusterSpec(directory, FreePorts.take(deployment.nodes()));
    try {
      this.nodes = newNodes();
      if (database != null) {
        SchemaUtils.createIfNotExists(nodes.system(0)).toCompletableFuture().join();
      }
    } catch (RuntimeException failed) {
      closeDatabase(); // its processes would outlive this JVM
      throw failed;
    }
  }

  private Nodes newNodes() {
    Nodes started =
        new Nodes(
            spec.ports().size(), node -> start(store, node, spec.ports().get(node), settings()));
    started.systems().forEach(system -> shardings.add(store.sharding(system)));
    return started;
  }

  void stopNodes() {
    nodes.close();
    shardings.clear();
  }

  /** Starts the stopped nodes on their data. */
  void startNodes() {
    nodes = newNodes();
  }

  /** Starts a node with the entities. */
  static ActorSystem<Void> start(Store store, int node, int port, String settings) {
    ActorSystem<Void> system = Nodes.start(SYSTEM, port, settings);
    ClusterSharding sharding = store.sharding(system);

    for (EntityTypeKey<Account.Command> type : List.of(Account.TYPE, Account.UNDER_LEASE)) {
      sharding.init(
          Entity.of(
              type,
              context ->
                  new Account(
                      PersistenceId.of(type.name(), context.getEntityId()),
                      node,
                      !context.getEntityId().startsWith(WITHOUT_SNAPSHOTS))));
    }
    return system;
  }

  /** Returns the settings of all nodes, in HOCON. */
  String settings() {
    String place =
        database == null
            ? "troupe.data-dir = \"%s\", troupe.sharding.shards = %d"
                .formatted(spec.directory(), shards)
            : "pekko-persistence-jdbc.shared-databases.slick.db.url = \"%s\""
                .formatted(database.url() + "&reWriteBatchedInserts=true");
    return """
    pekko.actor { provider = cluster, serialization-bindings { "%s" = jackson-cbor } }
    pekko.cluster {
      seed-nodes = %s
      # Cluster Sharding waits for all nodes, and moves no shard: that would lose requests.
      min-nr-of-members = %d
      sharding { rebalance-interval = 1h, number-of-shards = 31 }
      # Entities stay in memory while the other contestants have their turns.
      sharding.passivation.strategy = none
    }
    %s
    %s
    """
        .formatted(
            Account.Cbor.class.getName(),
            spec.addresses(SYSTEM),
            spec.ports().size(),
            place,
            store.settings());
  }

  String databaseUrl() {
    return Objects.requireNonNull(database).url();
  }

  <J extends ReadJournal> J readJournal(Class<J> kind) {
    return PersistenceQuery.get(system(0)).getReadJournalFor(kind, store.readJournal());
  }

  int size() {
    return shardings.size();
  }

  ActorSystem<Void> system(int node) {
    return nodes.system(node);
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
    try {
      nodes.close();
    } finally {
      closeDatabase();
    }
  }

  private void closeDatabase() {
    if (database != null) {
      database.close();
    }
  }
}
