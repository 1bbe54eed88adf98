package io.troupe.mover;

import static io.troupe.mover.LedgerNode.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.fail;

import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.CopySource;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.Progress;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.persistence.jdbc.testkit.javadsl.SchemaUtils;

/** An application on an empty database, and a node of Troupe that has that database's plugins. */
final class BothStores implements AutoCloseable {
  static final CopySource DATABASE =
      CopySource.empty()
          .withJournal("jdbc-journal")
          .withSnapshotStore("jdbc-snapshot-store")
          .withStateStore("jdbc-durable-state-store");

  /** Slick's profile and the driver, by the scheme of a URL. */
  static final Map<String, List<String>> PRODUCTS =
      Map.of(
          "h2", List.of("H2", "org.h2.Driver"),
          "postgresql", List.of("Postgres", "org.postgresql.Driver"),
          "mariadb", List.of("MySQL", "org.mariadb.jdbc.Driver"));

  private final Path directory;
  private final String url;
  private final String ofBoth;
  private final String ofTroupe;
  private final LedgerNode database;
  private LedgerNode troupe;

  /**
   * @param postgres without it, the database is an H2 in memory
   * @param directory for Troupe's data
   */
  BothStores(Optional<PostgresServer> postgres, Path directory) {
    this(postgres, directory, url -> "");
  }

  /**
   * @param more gives further settings of Troupe's node for the URL of the database
   */
  BothStores(Optional<PostgresServer> postgres, Path directory, UnaryOperator<String> more) {
    this(newDatabase(postgres), directory, "", more);
  }

  /** Returns the URL of an empty database: without a server, of an H2 in memory. */
  static String newDatabase(Optional<PostgresServer> postgres) {
    String name = "ledgers" + UUID.randomUUID().toString().replace("-", "");
    return postgres
        .map(server -> server.create(name))
        .orElse("jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1;DATABASE_TO_UPPER=false");
  }

  /**
   * @param url of an empty database
   * @param ofPlugins further settings of both nodes
   */
  BothStores(String url, Path directory, String ofPlugins, UnaryOperator<String> more) {
    this.directory = directory;
    this.url = url;
    List<String> profileAndDriver = PRODUCTS.get(url.split(":", 3)[1]);
    this.ofBoth =
        """
        slick {
          profile = "slick.jdbc.%1$sProfile$"
          db { url = "%2$s", driver = %3$s, numThreads = 3, minConnections = 1, maxConnections = 3 }
        }
        jdbc-journal.slick = ${slick}
        jdbc-read-journal.slick = ${slick}
        jdbc-snapshot-store.slick = ${slick}
        jdbc-durable-state-store.slick = ${slick}
        # Deleted rows leave gaps, for which a query would wait ten seconds.
        jdbc-read-journal {
          refresh-interval = 50ms
          # A current query ends early if an adapter splits an event of a full page.
          max-buffer-size = 100000
          journal-sequence-retrieval { query-delay = 50ms, max-tries = 2, ask-timeout = 30s }
        }
        jdbc-journal %4$s
        troupe.sharding.journal %4$s
        """
                .formatted(
                    profileAndDriver.get(0), url, profileAndDriver.get(1), Ledgers.ADAPTERS.strip())
            + ofPlugins;
    this.ofTroupe =
        """
        pekko.remote.artery.canonical.port = 0
        pekko.cluster.seed-nodes = []
        pekko.persistence.state.plugin = troupe.sharding.durable-state
        troupe { node-id = only, data-dir = "%s" }
        troupe.sharding { founding-nodes = [only], shards = 3, replicas = 1 }
        """
                .formatted(directory.resolve("data"))
            + more.apply(url);
    this.troupe = startTroupe();
    this.database =
        start(
            """
            pekko.actor.provider = local
            pekko.persistence {
              journal.plugin = jdbc-journal
              snapshot-store.plugin = jdbc-snapshot-store
              state.plugin = jdbc-durable-state-store
            }
            """,
            JdbcReadJournal.Identifier());
    await(SchemaUtils.createIfNotExists(database.system()));
  }

  private LedgerNode startTroupe() {
    LedgerNode node = start(ofTroupe, ReplicatedReadJournal.IDENTIFIER);
    Cluster cluster = Cluster.get(node.system());
    cluster.manager().tell(Join.create(cluster.selfMember().address()));
    return node;
  }

  private LedgerNode start(String settings, String readJournal) {
    return new LedgerNode(
        ActorTestKit.create(
            "ledgers",
            ConfigFactory.parseString(ofBoth + Ledgers.SERIALIZERS + settings)
                .withFallback(ConfigFactory.load())
                .resolve()),
        readJournal);
  }

  LedgerNode database() {
    return database;
  }

  LedgerNode troupe() {
    return troupe;
  }

  ShardingAdmin admin() {
    return ShardingAdmin.get(troupe.system());
  }

  void restartTroupe() {
    troupe.close();
    troupe = startTroupe();
  }

  /** Copies from the database, and fails if anything is refused. */
  Copied copyIn(CopySource source) {
    return whole(admin().copyFrom(source, progress -> {}));
  }

  CompletionStage<AdminResult<Copied>> copyOut(Consumer<Progress> progress) {
    return admin()
        .copyTo(DATABASE.journal(), DATABASE.snapshotStore(), DATABASE.stateStore(), progress);
  }

  /** Copies to the database, and fails if anything is refused. */
  Copied copyOut() {
    return whole(copyOut(progress -> {}));
  }

  Copied copyOut(CopySource plugins) {
    return whole(admin().copyTo(plugins, false, progress -> {}));
  }

  Connection connect() throws SQLException {
    return DriverManager.getConnection(url);
  }

  void execute(String sql) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Returns the {@link StoredBytes} of the database. */
  Map<String, String> bytesOfDatabase() throws SQLException {
    try (Connection connection = connect()) {
      return StoredBytes.ofTables(connection);
    }
  }

  /** Returns the {@link StoredBytes} of Troupe. */
  Map<String, String> bytesOfTroupe() throws IOException {
    Path file = directory.resolve(UUID.randomUUID() + ".jsonl");
    whole(admin().export(file, progress -> {}));
    return StoredBytes.ofExport(file);
  }

  static String refusal(CompletionStage<AdminResult<Copied>> copy) {
    return assertInstanceOf(AdminResult.Refused.class, await(copy)).message();
  }

  static Copied done(CompletionStage<AdminResult<Copied>> copy) {
    AdminResult<Copied> result = await(copy);
    return result instanceof AdminResult.Done<Copied> done ? done.value() : fail(result.toString());
  }

  static Copied whole(CompletionStage<AdminResult<Copied>> copy) {
    Copied copied = done(copy);
    assertEquals(Map.of(), copied.refused());
    return copied;
  }

  /** Empties the table of durable states, as if the settings named another database. */
  void emptyStatesOfDatabase() throws SQLException {
    execute("delete from \"durable_state\"");
  }

  /** Replaces the database's tables with empty ones, whose offsets begin at 1 again. */
  void renewTablesOfDatabase() {
    await(SchemaUtils.dropIfExists(database.system()));
    await(SchemaUtils.createIfNotExists(database.system()));
  }

  /** Returns the ids of the database's durable states that have a tag. */
  Set<String> taggedStatesOfDatabase() throws SQLException {
    String query = "select \"persistence_id\" from \"durable_state\" where \"tag\" = '%s'";
    Set<String> ids = new TreeSet<>();
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query.formatted(Ledgers.STATE_TAG))) {
      while (rows.next()) {
        ids.add(rows.getString(1));
      }
    }
    return ids;
  }

  @Override
  public void close() {
    try {
      troupe.close();
    } finally {
      database.close();
    }
  }
}
