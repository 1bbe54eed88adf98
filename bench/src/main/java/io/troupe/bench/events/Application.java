package io.troupe.bench.events;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Nodes;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.jdbc.testkit.javadsl.SchemaUtils;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.persistence.query.javadsl.ReadJournal;
import org.apache.pekko.persistence.typed.PersistenceId;

/** The node of a {@link Deployment} that runs in this JVM. */
public final class Application {
  public static final String SYSTEM = "accounts";

  /** Entities whose ids begin with this take no snapshots. */
  static final String WITHOUT_SNAPSHOTS = "plain";

  private final Store store;
  private final ActorSystem<Void> system;
  private final ClusterSharding sharding;
  private final Answers answers = new Answers();

  /** Starts the node with the entities. */
  Application(Store store, int port, String settings) {
    this.store = store;
    this.system = Nodes.start(SYSTEM, port, settings);
    this.sharding = store.sharding(system);

    for (EntityTypeKey<Account.Command> type : List.of(Account.TYPE, Account.UNDER_LEASE)) {
      sharding.init(
          Entity.of(
              type,
              context ->
                  new Account(
                      PersistenceId.of(type.name(), context.getEntityId()),
                      !context.getEntityId().startsWith(WITHOUT_SNAPSHOTS))));
    }
  }

  void createSchema() {
    SchemaUtils.createIfNotExists(system).toCompletableFuture().join();
  }

  /** Returns the settings of all nodes, in HOCON. */
  public static String settings(
      Deployment deployment, ClusterSpec spec, Optional<String> databaseUrl) {
    String place =
        switch (deployment.store()) {
          case TROUPE ->
              "troupe.data-dir = \"%s\", troupe.sharding.shards = 31".formatted(spec.directory());
          case POSTGRESQL ->
              "%s = \"%s\""
                  .formatted(Store.URL, databaseUrl.orElseThrow() + "&reWriteBatchedInserts=true");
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

  /**
   * Troupe's jars would start threads in the baseline's nodes, whose CPU would count against it.
   */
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
    return DriverManager.getConnection(system.settings().config().getString(Store.URL));
  }

  Store store() {
    return store;
  }

  /** Returns the counts of the answers that the callers of this JVM have got. */
  Answers answers() {
    return answers;
  }

  <J extends ReadJournal> J readJournal(Class<J> kind) {
    return PersistenceQuery.get(system).getReadJournalFor(kind, store.readJournal());
  }

  ActorSystem<Void> system() {
    return system;
  }

  ClusterSharding sharding() {
    return sharding;
  }

  /** Returns the types that Troupe serves under the lease, for the report. */
  String leaseSetting() {
    Config config = system.settings().config();
    return store == Store.TROUPE && config.hasPath(Store.UNDER_LEASE)
        ? "under-lease=" + config.getStringList(Store.UNDER_LEASE)
        : "";
  }
}
