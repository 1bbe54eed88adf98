package io.troupe.mover;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.sharding.typed.javadsl.ShardedDaemonProcess;
import org.apache.pekko.persistence.jdbc.query.javadsl.JdbcReadJournal;
import org.apache.pekko.persistence.jdbc.testkit.javadsl.SchemaUtils;
import org.apache.pekko.persistence.journal.EventSeq;
import org.apache.pekko.persistence.journal.ReadEventAdapter;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.eventsourced.EventEnvelope;
import org.apache.pekko.projection.eventsourced.javadsl.EventSourcedProvider;
import org.apache.pekko.projection.jdbc.JdbcSession;
import org.apache.pekko.projection.jdbc.javadsl.JdbcHandler;
import org.apache.pekko.projection.jdbc.javadsl.JdbcProjection;

/**
 * A service on JDBC whose code knows nothing of Troupe: carts, and a projection that adds up what
 * they have paid.
 */
final class Shop {
  static final EntityTypeKey<Command> CART = EntityTypeKey.create(Command.class, "Cart");
  static final String TAG = "carts";

  /** The event handler of this cart gives another state at each recovery. */
  static final String MOODY = "moody";

  private static final AtomicLong MOODS = new AtomicLong();

  interface Json {}

  sealed interface Command extends Json {}

  record Pay(long amount, boolean isInEuros, ActorRef<Long> replyTo) implements Command {}

  record Get(ActorRef<Long> replyTo) implements Command {}

  record Paid(long amount, boolean isInEuros) implements Json {}

  /** The first release has stored euros. */
  public static final class ToCents implements ReadEventAdapter {
    @Override
    public EventSeq fromJournal(Object event, String manifest) {
      Paid paid = (Paid) event;
      return EventSeq.single(paid.isInEuros() ? new Paid(100 * paid.amount(), false) : paid);
    }
  }

  private Shop() {}

  /** Returns the settings of the service on a database. */
  static String settings(String url) {
    List<String> product = BothStores.PRODUCTS.get(url.split(":", 3)[1]);
    return """
    shop.url = "%1$s"
    pekko {
      loggers = [org.apache.pekko.event.slf4j.Slf4jLogger]
      logger-startup-timeout = 60s
      actor.provider = cluster
      actor.serialization-bindings { "io.troupe.mover.Shop$Json" = jackson-json }
      remote.artery { canonical { hostname = 127.0.0.1, port = 0 }, bind.bind-timeout = 60s }
      cluster { jmx.enabled = off, sharded-daemon-process.keep-alive-interval = 300ms, sharding.retry-interval = 200ms }
      persistence { journal.plugin = jdbc-journal, snapshot-store.plugin = jdbc-snapshot-store, state.plugin = jdbc-durable-state-store }
      projection.restart-backoff { min-backoff = 200ms, max-backoff = 1s }
      projection.jdbc { dialect = %4$s-dialect, blocking-jdbc-dispatcher.thread-pool-executor.fixed-pool-size = 2 }
    }
    pekko-persistence-jdbc.shared-databases.slick {
      profile = "slick.jdbc.%2$sProfile$"
      db { url = "%1$s", driver = %3$s, numThreads = 3, minConnections = 1, maxConnections = 3 }
    }
    jdbc-journal {
      use-shared-db = slick
      event-adapters.cents = "io.troupe.mover.Shop$ToCents"
      event-adapter-bindings { "io.troupe.mover.Shop$Paid" = cents }
    }
    jdbc-snapshot-store.use-shared-db = slick
    jdbc-durable-state-store.use-shared-db = slick
    jdbc-read-journal {
      use-shared-db = slick
      refresh-interval = 100ms
      journal-sequence-retrieval { query-delay = 50ms, max-tries = 20, ask-timeout = 30s }
    }
    """
        .formatted(url, product.get(0), product.get(1), product.get(0).toLowerCase(Locale.ROOT));
  }

  /** Not all statements of the plugins can be repeated on each database. */
  static void createTables(ActorSystem<?> system) {
    String url = system.settings().config().getString("shop.url");
    execute(url, "CREATE TABLE IF NOT EXISTS totals (cents BIGINT)");
    if (execute(url, "SELECT COUNT(*) FROM totals") == 0) {
      LedgerNode.await(SchemaUtils.createIfNotExists(system));
      LedgerNode.await(JdbcProjection.createTablesIfNotExists(() -> Session.of(system), system));
      execute(url, "INSERT INTO totals VALUES (0)");
    }
  }

  static void startCarts(ActorSystem<?> system) {
    ClusterSharding.get(system).init(Entity.of(CART, context -> new Cart(context.getEntityId())));
  }

  static void startProjection(ActorSystem<?> system) {
    ShardedDaemonProcess.get(system)
        .init(
            ProjectionBehavior.Command.class,
            "totals",
            1,
            worker ->
                ProjectionBehavior.create(
                    JdbcProjection.exactlyOnce(
                        ProjectionId.of("totals", TAG),
                        EventSourcedProvider.<Paid>eventsByTag(
                            system, JdbcReadJournal.Identifier(), TAG),
                        () -> Session.of(system),
                        () ->
                            JdbcHandler.<EventEnvelope<Paid>, Session>fromFunction(
                                Shop::addToTotal),
                        system)),
            ProjectionBehavior.stopMessage());
  }

  private static void addToTotal(Session session, EventEnvelope<Paid> paid) {
    try (Statement statement = session.connection().createStatement()) {
      statement.execute("UPDATE totals SET cents = cents + " + paid.event().amount());
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  static CompletionStage<Long> ask(
      ActorSystem<?> system, String cart, long cents, Duration timeout) {
    return ClusterSharding.get(system)
        .entityRefFor(CART, cart)
        .ask(replyTo -> cents == 0 ? new Get(replyTo) : new Pay(cents, false, replyTo), timeout);
  }

  /** Runs a statement, and returns the number that it gives, or 0. */
  static long execute(String url, String sql) {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      return statement.execute(sql) && statement.getResultSet().next()
          ? statement.getResultSet().getLong(1)
          : 0;
    } catch (SQLException e) {
      throw new IllegalStateException(sql, e);
    }
  }

  static long total(String url) {
    return execute(url, "SELECT cents FROM totals");
  }

  static final class Cart extends EventSourcedBehavior<Command, Paid, Long> {
    private final String id;

    Cart(String id) {
      super(PersistenceId.of(CART.name(), id));
      this.id = id;
    }

    @Override
    public String journalPluginId() {
      return id.startsWith("named")
          ? "jdbc-journal"
          : id.startsWith("second") ? "second-journal" : "";
    }

    @Override
    public Long emptyState() {
      return 0L;
    }

    @Override
    public CommandHandler<Command, Paid, Long> commandHandler() {
      return newCommandHandlerBuilder()
          .forAnyState()
          .onCommand(
              Pay.class,
              pay ->
                  Effect()
                      .persist(new Paid(pay.amount(), pay.isInEuros()))
                      .thenReply(pay.replyTo(), cents -> cents))
          .onCommand(Get.class, (cents, get) -> Effect().reply(get.replyTo(), cents))
          .build();
    }

    @Override
    public EventHandler<Long, Paid> eventHandler() {
      return (cents, paid) ->
          cents + paid.amount() + (id.equals(MOODY) ? MOODS.incrementAndGet() : 0);
    }

    @Override
    public Set<String> tagsFor(Paid paid) {
      return Set.of(TAG);
    }

    @Override
    public RetentionCriteria retentionCriteria() {
      return RetentionCriteria.snapshotEvery(5, 2);
    }
  }

  private record Session(Connection connection) implements JdbcSession {
    static Session of(ActorSystem<?> system) {
      try {
        Connection connection =
            DriverManager.getConnection(system.settings().config().getString("shop.url"));
        connection.setAutoCommit(false);
        return new Session(connection);
      } catch (SQLException e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public <R> R withConnection(org.apache.pekko.japi.function.Function<Connection, R> work)
        throws Exception {
      return work.apply(connection);
    }

    @Override
    public void commit() throws SQLException {
      connection.commit();
    }

    @Override
    public void rollback() throws SQLException {
      connection.rollback();
    }

    @Override
    public void close() throws SQLException {
      connection.close();
    }
  }
}
