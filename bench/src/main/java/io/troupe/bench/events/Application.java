package io.troupe.bench.events;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Nodes;
import io.troupe.testkit.multijvm.FreePorts;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.jdbc.testkit.javadsl.SchemaUtils;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.ReadJournal;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of a {@link Deployment} that run in this JVM: one of them, or all with their database.
 */
public final class Application implements AutoCloseable {
  public static final String SYSTEM = "accounts";

  /** Entities whose ids begin with this take no snapshots. */
  static final String WITHOUT_SNAPSHOTS = "plain";

  private final Store store;
  private final String settings;
  private final int firstNode;
  private final List<Integer> ports;
  private final Nodes nodes;
  private final List<ClusterSharding> shardings = new ArrayList<>();
  private final @Nullable Postgres database;
  private final Answers answers = new Answers();

  /** Starts one node, which has the index 0 here. The others and the database run elsewhere. */
  Application(Store store, int node, int port, String settings) {
    this.store = store;
    this.database = null;
    this.settings = settings;
    this.firstNode = node;
    this.ports = List.of(port);
    this.nodes = newNodes();
  }

  /** Starts all, with their data below an existing directory. */
  Application(Deployment deployment, Path directory) {
    this.store = deployment.store();
    this.database =
        store == Store.POSTGRESQL ? new Postgres(directory, deployment.standbys()) : null;
    this.firstNode = 0;
    this.ports = FreePorts.take(deployment.nodes());
    this.settings =
        settings(
            deployment,
            new ClusterSpec(directory, ports),
            Optional.ofNullable(database).map(Postgres::url));
    try {
      this.nodes = newNodes();
      if (database != null) {
        createSchema();
      }
    } catch (RuntimeException failed) {
      closeDatabase(); // its processes would outlive this JVM
      throw failed;
    }
  }

  void createSchema() {
    SchemaUtils.createIfNotExists(nodes.system(0)).toCompletableFuture().join();
  }

  private Nodes newNodes() {
    Nodes started =
        new Nodes(
            ports.size(), index -> start(store, firstNode + index, ports.get(index), settings));
    started.systems().forEach(system -> shardings.add(store.sharding(system)));
    return started;
  }

  /** Starts a node with the entities. */
  private static ActorSystem<Void> start(Store store, int node, int port, String settings) {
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
  public static String settings(
      Deployment deployment, ClusterSpec spec, Optional<String> databaseUrl) {
    String place =
        switch (deployment.store()) {
          case TROUPE ->
              "troupe.data-dir = \"%s\", troupe.sharding.shards = %d"
                  .formatted(spec.directory(), deployment.shards());
          case POSTGRESQL ->
              "%s = \"%s\""
                  .formatted(Store.URL, databaseUrl.orElseThrow() + "&reWriteBatchedInserts=true");
          case NONE -> "pekko.cluster.sharding.number-of-shards = " + deployment.shards();
        };
    return """
    pekko.actor.provider = cluster
    pekko.actor.serialization-bindings { "%s" = jackson-cbor, "%s" = jackson-json }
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
            Account.Json.class.getName(),
            spec.addresses(SYSTEM),
            spec.ports().size(),
            place,
            deployment.store().settings()
                + (deployment.store() == Store.TROUPE ? "" : withoutTroupe()));
  }

  /** Troupe's jars would start threads in a rival's nodes, whose CPU would count against it. */
  private static String withoutTroupe() {
    StringBuilder settings = new StringBuilder();
    for (String key : List.of("pekko.library-extensions", "pekko.actor.typed.library-extensions")) {
      List<String> others =
          ConfigFactory.defaultReference().getStringList(key).stream()
              .filter(extension -> !extension.startsWith("io.troupe."))
              .map(ConfigUtil::quoteString)
              .toList();
      settings.append(key + " = " + others + "\n");
    }
    return settings.toString();
  }

  /** Opens a connection of its own to the nodes' database. */
  Connection connect() throws SQLException {
    return DriverManager.getConnection(system(0).settings().config().getString(Store.URL));
  }

  Store store() {
    return store;
  }

  /** Returns the counts of the answers that the callers of this JVM have got. */
  Answers answers() {
    return answers;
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

  /** Returns the types that Troupe serves under the lease, for the report. */
  String leaseSetting() {
    Config config = system(0).settings().config();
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
