package io.troupe.bench.events;

import io.troupe.bench.driver.Benchmark;
import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.Pairs;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import io.troupe.sharding.Views;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures views. */
@Command(
    name = "views",
    description = {
      "What a view costs its writers, how soon a row is readable beside Pekko Projections with a",
      "table on PostgreSQL, how a page depends on the size of its view, and how fast a view is",
      "built. Each cluster has three nodes in this JVM. LAG needs Debian's package postgresql."
    })
public final class ViewsBenchmark extends Benchmark {

  private static final int CALLERS = 1_000;
  private static final int ROWS_OF_ENTITY = 100;
  private static final int PAGE = 20;
  private static final int WARM_UP_TURNS_OF_PAGES = 20;
  private static final Deployment TROUPE = new Deployment(Store.TROUPE, 3, 0);

  /** The parts of the benchmark, in the order in which they run. Each has new clusters. */
  enum Part {
    RATES,
    LAG,
    PAGES,
    BUILD
  }

  @Option(names = "--phases", split = ",", description = "What is measured.")
  private List<Part> parts = List.of(Part.values());

  @Option(names = "--warm-up", description = "Seconds of full load before RATES.")
  private int warmUp = 60;

  @Option(names = "--rounds", description = "Turns of each side.")
  private int rounds = 5;

  @Option(
      names = "--poll",
      description = "Milliseconds between the queries of the rival's projection.")
  private int pollMillis = 100;

  @Option(
      names = "--rows",
      description = "In the smaller view of PAGES; the other has ten times as many.")
  private int rows = 100_000;

  @Option(names = "--entities", description = "To which BUILD adds a view.")
  private int entities = 100_000;

  private final Table table =
      new Table()
          .text("figure")
          .column("this", "%,.2f")
          .text("compared with")
          .column("that", "%,.2f")
          .column("ratio", "%.2f")
          .column("range");

  @Override
  protected boolean run() throws IOException, SQLException {
    requireAtLeast(0, "--warm-up", List.of(warmUp));
    requireAtLeast(1, "--rounds", List.of(rounds));
    requireAtLeast(1, "--poll", List.of(pollMillis));
    requireAtLeast(10 * ROWS_OF_ENTITY, "--rows", List.of(rows));
    requireAtLeast(1, "--entities", List.of(entities));
    ProjectedTable.configure(pollMillis);
    Path directory = scratch();
    directory.toFile().setExecutable(true, false); // PostgreSQL's user must get to its directories
    for (Part part : EnumSet.copyOf(parts)) {
      Path own = Files.createDirectory(directory.resolve(part + "-troupe"));
      Path other = Files.createDirectory(directory.resolve(part + "-other"));
      try (Application troupe = new Application(TROUPE, own)) {
        switch (part) {
          case RATES -> compareRates(troupe);
          case LAG -> compareLag(troupe, other);
          case PAGES -> comparePages(troupe, other);
          case BUILD -> measureBuild(troupe);
        }
      }
    }
    return true;
  }

  /** Prints the means of two figures that are taken in turns, and the median of their ratios. */
  private void compare(String figure, DoubleSupplier one, String rival, DoubleSupplier other) {
    Pairs pairs = new Pairs(rounds, other, one);
    Sample ratios = new Sample(pairs.map((theirs, ours) -> ours / theirs));
    table.print(
        figure,
        pairs.meanWith(),
        rival,
        pairs.meanWithout(),
        ratios.median(),
        ratios.range("%.2f to %.2f", 0, 100));
  }

  private static void warmUp(List<DoubleSupplier> turns) {
    for (DoubleSupplier turn : turns) {
      var _ = turn.getAsDouble();
    }
  }

  /** Starts a type on all nodes, whose persistence ids begin with {@code storedAs}. */
  private static Accounts start(
      Application nodes,
      String name,
      String storedAs,
      int count,
      Optional<UnaryOperator<DurableEffects<Account.Command, Account.Posted, Account.State>>>
          views) {
    EntityTypeKey<Account.Command> type = EntityTypeKey.create(Account.Command.class, name);
    for (int node = 0; node < nodes.size(); node++) {
      int index = node;
      var entity =
          Entity.of(
              type, it -> new Account(PersistenceId.of(storedAs, it.getEntityId()), index, true));
      ReplicatedSharding sharding = ReplicatedSharding.get(nodes.system(node));
      if (views.isPresent()) {
        sharding.init(
            entity,
            views
                .get()
                .apply(DurableEffects.ofEvents(type, Account.Posted.class, Account.State.class)));
      } else {
        sharding.init(entity);
      }
    }
    return new Accounts(nodes, type, "account", count);
  }

  private static Accounts start(
      Application nodes, View<Long> view, int count, View.RowMaker<Account.State, Long> rows) {
    return start(
        nodes, view.name(), view.name(), count, Optional.of(effects -> effects.view(view, rows)));
  }

  private void compareRates(Application troupe) {
    Accounts plain = start(troupe, "plain", "plain", CALLERS, Optional.empty());
    Accounts steady =
        start(
            troupe,
            View.of("steady", Long.class),
            CALLERS,
            (state, rows) -> rows.put(ViewKey.of("customer"), state.count()));
    Accounts moving =
        start(
            troupe,
            View.of("moving", Long.class),
            CALLERS,
            (state, rows) -> rows.put(ViewKey.of(state.lastId()), state.count()));
    List<Accounts> all = List.of(plain, steady, moving);
    all.forEach(accounts -> accounts.start(CALLERS));
    IntStream.range(0, warmUp / 3).forEach(turn -> rate(all.get(turn % all.size())));
    compare(
        "events/s, with a row whose value changes",
        () -> rate(steady),
        "no view",
        () -> rate(plain));
    compare(
        "events/s, with a row whose key changes", () -> rate(moving), "no view", () -> rate(plain));
    all.forEach(accounts -> accounts.stop(IntStream.range(0, CALLERS)));
  }

  private static double rate(Accounts accounts) {
    ClosedLoop.Done done =
        ClosedLoop.run(CALLERS, 3, (caller, number) -> accounts.post(caller, caller % 3));
    if (done.failures() > 0) {
      throw new IllegalStateException(done.failures() + " requests have failed");
    }
    return done.operations() * 1e9 / done.nanos();
  }

  private void compareLag(Application troupe, Path directory) throws SQLException {
    View<Long> view = View.of("counts", Long.class);
    Accounts viewed =
        start(troupe, view, 1, (state, rows) -> rows.put(ViewKey.of("customer"), state.count()));
    Views views = Views.get(troupe.system(0));
    LongSupplier row =
        () ->
            views
                .read(view.key(ViewKey.of("customer")))
                .toCompletableFuture()
                .join()
                .rows()
                .get(0)
                .value();
    PersistenceId id = PersistenceId.of(Account.TYPE.name(), "account-0");
    try (Application rival = new Application(new Deployment(Store.POSTGRESQL, 3, 2), directory);
        ProjectedTable projected =
            new ProjectedTable(rival.system(0), rival.databaseUrl(), Account.tagOf(id))) {
      Accounts accounts = new Accounts(rival, Account.TYPE, "account", 1);
      accounts.start(1);
      DoubleSupplier ours = () -> lagMillis(viewed, row);
      DoubleSupplier theirs = () -> lagMillis(accounts, () -> projected.countOf(id.id()));
      warmUp(List.of(ours, theirs, ours, ours));
      compare("ms from a command until its row is read", ours, "a projection and a table", theirs);
    }
  }

  /** Commands come at random times, so that they do not follow the rhythm of a projection. */
  private double lagMillis(Accounts accounts, LongSupplier row) {
    return medianMillis(
        20,
        () -> {
          Waiting.pause(
              ThreadLocalRandom.current().nextLong(Duration.ofMillis(pollMillis).toNanos()));
          long start = System.nanoTime();
          long count = accounts.post(0, 0).toCompletableFuture().join().count();
          while (row.getAsLong() < count) {
            if (System.nanoTime() - start > Duration.ofMinutes(1).toNanos()) {
              throw new IllegalStateException("the row of event " + count + " does not come");
            }
            Waiting.pause(1_000_000);
          }
          return System.nanoTime() - start;
        });
  }

  private static double medianMillis(int times, LongSupplier nanos) {
    return new Sample(DoubleStream.generate(() -> nanos.getAsLong() / 1e6).limit(times)).median();
  }

  private void comparePages(Application troupe, Path directory) {
    try (Application other = new Application(TROUPE, directory)) {
      DoubleSupplier large = pagesAmong(troupe, 10 * rows);
      DoubleSupplier small = pagesAmong(other, rows);
      // LevelDB goes on compacting after the fill, and the code of pages is cold.
      for (int turn = 0; turn < WARM_UP_TURNS_OF_PAGES; turn++) {
        warmUp(List.of(large, small));
      }
      compare(
          "ms for %d rows among %,d".formatted(PAGE, 10 * rows),
          large,
          "among %,d".formatted(rows),
          small);
    }
  }

  /** Fills a view with random keys, and returns what measures pages that begin at random keys. */
  private static DoubleSupplier pagesAmong(Application nodes, int rows) {
    View<Long> view = View.of("pages", Long.class);
    int count = rows / ROWS_OF_ENTITY;
    Accounts accounts =
        start(
            nodes,
            view,
            count,
            (state, out) ->
                new Random(state.lastId())
                    .longs(ROWS_OF_ENTITY)
                    .forEach(key -> out.put(ViewKey.of(key), state.count())));
    postOnce(accounts, count);
    Views views = Views.get(nodes.system(0));
    return () ->
        medianMillis(
            200,
            () -> {
              ViewKey from =
                  ViewKey.of(
                      ThreadLocalRandom.current().nextLong(Long.MIN_VALUE, Long.MAX_VALUE / 2));
              long start = System.nanoTime();
              if (views
                      .read(view.range(from, ViewKey.of(Long.MAX_VALUE)).limit(PAGE))
                      .toCompletableFuture()
                      .join()
                      .rows()
                      .size()
                  != PAGE) {
                throw new IllegalStateException("a page is not full");
              }
              return System.nanoTime() - start;
            });
  }

  /** Has each entity store one event, and leave memory. */
  private static void postOnce(Accounts accounts, int count) {
    accounts.start(1);
    for (int first = 0; first < count; first += 10 * CALLERS) {
      int end = Math.min(count, first + 10 * CALLERS);
      AtomicInteger left = new AtomicInteger(end - first);
      AtomicInteger next = new AtomicInteger(first);
      if (ClosedLoop.run(
                  64,
                  () -> left.getAndDecrement() > 0,
                  (caller, number) -> accounts.post(next.getAndIncrement(), caller % 3))
              .failures()
          > 0) {
        throw new IllegalStateException("an entity has not stored its event");
      }
      accounts.stop(IntStream.range(first, end));
    }
  }

  /** Another type writes the events, as a type cannot be started twice. */
  private void measureBuild(Application troupe) {
    View<Long> view = View.of("built", Long.class);
    postOnce(start(troupe, "filler", view.name(), entities, Optional.empty()), entities);
    Views views = Views.get(troupe.system(0));
    long start = System.nanoTime();
    start(troupe, view, 1, (state, rows) -> rows.put(ViewKey.of(state.lastId()), state.count()));
    views
        .whenReady(
            view,
            progress ->
                System.out.printf("\r%,d of %,d entities", progress.done(), progress.total()))
        .toCompletableFuture()
        .join();
    double seconds = (System.nanoTime() - start) / 1e9;
    long found =
        views.stream(view.all().limit(1_000))
            .runFold(0L, (sum, row) -> sum + row.value(), troupe.system(0))
            .toCompletableFuture()
            .join();
    if (found != entities) {
      throw new IllegalStateException("the view has " + found + " events, not " + entities);
    }
    System.out.printf(
        "%nA view of %,d entities was built in %.1f s: %,.0f a second.%n",
        entities, seconds, entities / seconds);
  }
}
