package io.troupe.bench.events;

import com.typesafe.config.ConfigFactory;
import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.HeapWatch;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.OfferedLoad;
import io.troupe.bench.driver.Share;
import io.troupe.bench.events.OldJournal.Booked;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.Migration;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** One node of the {@link MigrateBenchmark}, old or new. A request begins with a {@link Step}. */
final class MigrateMain implements ForkedJvm.Program {
  static final String SYSTEM = "migrate";
  static final String URL_KEY = "pekko-persistence-jdbc.shared-databases.slick.db.url";

  /**
   * In SQL, the note of a new event: the time of its command in milliseconds, its asker and its
   * ask.
   */
  static final String NOTE = "(convert_from(event_payload, 'UTF8')::json ->> 'note')";

  private static final int CALLERS = 64;
  private static final long ASKER = ProcessHandle.current().pid();
  private static final EntityTypeKey<Book> TYPE = EntityTypeKey.create(Book.class, "Account");
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final MeasuredRun DONE = new MeasuredRun(Map.of(), "");

  /** The requests, with the words that follow them. */
  enum Step {
    /** Is answered when an entity has stored an event. */
    ANSWER,
    /** PER_SECOND: offers events until the next such request; is answered with the load before. */
    OFFER,
    /** SECONDS: has some callers store events as fast as they can. */
    SATURATE,
    /** Is answered when the cluster is bootstrapped. */
    BOOTSTRAPPED,
    START,
    VERIFY,
    CUTOVER,
    ROLLBACK,
    HEAP,
    /**
     * Compares this node's asks with the database, and is answered with the events of failed asks.
     */
    COUNT
  }

  /** Stores an event that names the ask, and is answered with the event's number. */
  public record Book(String ask, ActorRef<Long> replyTo) {}

  private final HeapWatch heap = new HeapWatch();
  private final ActorSystem<Void> system;
  private final int entities;
  private final AtomicInteger asks = new AtomicInteger();
  private final BitSet acknowledged = new BitSet();
  private final OfferedLoad load;

  private MigrateMain(Path directory, int node, int entities, String settings) {
    String own = settings + "\ntroupe.data-dir = \"%s\"".formatted(directory);
    this.system =
        ActorSystem.create(
            Behaviors.empty(), SYSTEM, ConfigFactory.load(ConfigFactory.parseString(own)));
    this.entities = entities;
    this.load = new OfferedLoad(node, this::book);
    ClusterSharding.get(system).init(Entity.of(TYPE, it -> new Books(it.getEntityId())));
  }

  /** Arguments: the node's number, the number of entities, settings. */
  public static void main(String[] arguments) {
    int node = Integer.parseInt(arguments[0]);
    int entities = Integer.parseInt(arguments[1]);
    System.exit(ForkedJvm.serve(it -> new MigrateMain(it, node, entities, arguments[2])) ? 0 : 1);
  }

  @Override
  public MeasuredRun answer(String request) {
    String[] words = request.split(" ", -1);
    return switch (Step.valueOf(words[0])) {
      case ANSWER -> {
        Waiting.until("an answer", PATIENCE, this::tryBooking);
        yield DONE;
      }
      case OFFER -> Share.of(load.change(Double.parseDouble(words[1])));
      case SATURATE ->
          Share.of(ClosedLoop.run(CALLERS, Double.parseDouble(words[1]), (_, _) -> book()));
      case BOOTSTRAPPED -> {
        admin().migration().toCompletableFuture().join();
        yield DONE;
      }
      case START -> await(admin().startMigration(progress -> {}));
      case VERIFY -> await(admin().verifyMigration(progress -> {}));
      case CUTOVER -> await(admin().cutOver(Set.of(Migration.Option.UNVERIFIED), progress -> {}));
      case ROLLBACK -> await(admin().rollBack(Set.of(), progress -> {}));
      case HEAP -> heap.take();
      case COUNT -> count();
    };
  }

  private ShardingAdmin admin() {
    return ShardingAdmin.get(system);
  }

  private static MeasuredRun await(CompletionStage<AdminResult<Migration>> step) {
    AdminResult<Migration> result = step.toCompletableFuture().join();
    if (!(result instanceof AdminResult.Done<Migration> done)
        || !done.value().refused().isEmpty()
        || done.value().verification().isPresent() != done.value().isVerified()) {
      throw new IllegalStateException("the step has ended with " + result);
    }
    long same = done.value().verification().map(found -> found.same()).orElse(0L);
    return new MeasuredRun(Map.of(Figure.VERIFIED, (double) same), "");
  }

  private Optional<Long> tryBooking() {
    return book()
        .handle((number, failure) -> Optional.ofNullable(number))
        .toCompletableFuture()
        .join();
  }

  private CompletionStage<Long> book() {
    String id = String.valueOf(ThreadLocalRandom.current().nextInt(entities));
    int ask = asks.getAndIncrement();
    return ClusterSharding.get(system)
        .entityRefFor(TYPE, id)
        .<Long>ask(replyTo -> new Book(ASKER + " " + ask, replyTo), TIMEOUT)
        .thenApply(number -> {
          synchronized (acknowledged) {
            acknowledged.set(ask);
          }
          return number;
        });
  }

  /** Each acknowledged ask must have one event in the database, and any other at most one. */
  private MeasuredRun count() {
    BitSet stored = new BitSet();
    String url = system.settings().config().getString(URL_KEY);
    String query =
        "select split_part(note, ' ', 3)::int from (select %s note from event_journal where sequence_number > %d) new where split_part(note, ' ', 2) = '%d'"
            .formatted(NOTE, MigrateBenchmark.EVENTS_EACH, ASKER);
    try (Connection connection = DriverManager.getConnection(url);
        ResultSet rows = connection.createStatement().executeQuery(query)) {
      while (rows.next()) {
        if (stored.get(rows.getInt(1))) {
          throw new IllegalStateException("the database has an ask twice: " + rows.getInt(1));
        }
        stored.set(rows.getInt(1));
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
    synchronized (acknowledged) {
      if (!acknowledged.stream().allMatch(stored::get)) {
        throw new IllegalStateException("the database lacks an ask that was acknowledged");
      }
      stored.andNot(acknowledged);
      return new MeasuredRun(
          Map.of(
              Figure.VERIFIED,
              (double) acknowledged.cardinality(),
              Figure.TROUBLED,
              (double) stored.cardinality()),
          "");
    }
  }

  private static final class Books extends EventSourcedBehavior<Book, Booked, Long> {
    private final int entity;

    Books(String id) {
      super(PersistenceId.of(TYPE.name(), id));
      this.entity = Integer.parseInt(id);
    }

    @Override
    public Long emptyState() {
      return 0L;
    }

    @Override
    public CommandHandler<Book, Booked, Long> commandHandler() {
      return (count, book) ->
          Effect()
              .persist(new Booked(entity, count + 1, System.currentTimeMillis() + " " + book.ask()))
              .thenReply(book.replyTo(), next -> next);
    }

    @Override
    public EventHandler<Long, Booked> eventHandler() {
      return (count, event) -> count + 1;
    }

    @Override
    public Set<String> tagsFor(Booked event) {
      return Set.of(OldJournal.TAG);
    }
  }
}
