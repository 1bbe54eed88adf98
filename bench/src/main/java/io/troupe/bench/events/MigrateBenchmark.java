package io.troupe.bench.events;

import io.troupe.bench.driver.Benchmark;
import io.troupe.bench.driver.ClosedLoop.Done;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.ForkedNodes;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Page;
import io.troupe.bench.driver.ResourceUse;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Share;
import io.troupe.bench.events.MigrateMain.Book;
import io.troupe.bench.events.MigrateMain.Step;
import io.troupe.bench.events.OldJournal.Booked;
import io.troupe.testkit.multijvm.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures a whole migration from PostgreSQL, and its rollback. */
@Command(
    name = "migrate",
    description = {
      "Moves a service under load from PostgreSQL to three JVMs of Troupe, and rolls it back.",
      "Needs: apt-get install postgresql."
    })
public final class MigrateBenchmark extends Benchmark {
  static final int EVENTS_EACH = 10;
  private static final int TURN_SECONDS = 4;
  private static final int NODES = ClusterSpec.NODES;

  @SuppressWarnings("InlineFormatString") // too long to stand in the call
  private static final String ON_TROUPE =
      """
      include required(classpath("troupe-switch.conf"))
      troupe.node-id = node-%d
      troupe.sharding { founding-nodes = [node-0, node-1, node-2], switch.replaces = jdbc }
      """;

  @Option(names = "--entities", description = "Entities, each with ten events at the start.")
  private int entities = 10_000;

  @Option(names = "--states", description = "Durable states, which no ask changes.")
  private int states = 1_000;

  @Option(
      names = "--trigger-turns",
      description = "Measure only the old cluster, in so many turns with and without the triggers.")
  private int triggerTurns;

  @Option(names = "--rate", description = "Asks/s, each of which stores an event.")
  private int rate = 200;

  @Option(names = "--seconds", description = "The load on Troupe before the rollback.")
  private int seconds = 60;

  @Option(names = "--no-verify", description = "Leave out the verification, which takes longest.")
  private boolean skipsVerify;

  @Override
  protected void checkOptions() {
    requireAtLeast(1, "--entities", List.of(entities));
    requireAtLeast(1, "--rate", List.of(rate));
    requireAtLeast(1, "--seconds", List.of(seconds));
  }

  @Override
  protected void run(Path scratch, Page page) throws RunFailed, IOException {
    try (Postgres database = new Postgres(scratch, /* standbyCount= */ 0)) {
      OldJournal.filled(database, entities, EVENTS_EACH).addDurableStates(states);
      database.execute("alter table event_journal add arrived timestamptz");
      database.execute("alter table event_journal alter arrived set default clock_timestamp()");
      try (ForkedNodes old = start(scratch, database, "old", 1);
          ForkedNodes next = start(scratch, database, "new", NODES)) {
        measure(database, old, next, page);
      }
    }
  }

  private void measure(Postgres database, ForkedNodes old, ForkedNodes next, Page page)
      throws IOException, RunFailed {
    old.ask(0, Step.ANSWER.name());
    next.askAll(Step.BOOTSTRAPPED.name());
    Watch watch = new Watch(page, database, old, next);
    next.ask(0, Step.START.name());
    watch.note("start");
    if (triggerTurns > 0) {
      next.close();
      measureTriggers(database, old, page);
      return;
    }
    old.ask(0, Step.OFFER + " " + rate);
    if (!skipsVerify) {
      double same = next.ask(0, Step.VERIFY.name()).get(Figure.VERIFIED);
      watch.note("verify, which has found %,.0f entities the same".formatted(same));
    }
    ResourceUse.during(15);
    old.ask(0, Step.OFFER + " 0");

    String atCutover = database.execute("select max(ordering) from event_journal");
    watch = new Watch(page, database, next);
    old.killLast();
    next.ask(0, Step.CUTOVER.name());
    next.ask(0, Step.ANSWER.name());
    watch.note("from the old cluster's stop to Troupe's first answer");

    String news = "from event_journal where ordering > " + atCutover;
    watch = new Watch(page, database, next);
    next.askAll(Step.OFFER + " " + (double) rate / NODES);
    ResourceUse.during(seconds);
    Done load = Share.sum(next.askAll(Step.OFFER + " " + (double) rate / NODES));
    watch.note(
        "load, with %,d failed asks and a p99 of %.0f ms"
            .formatted(load.failures(), load.latencies().getValueAtPercentile(99) / 1e6));
    watch = new Watch(page, database, next);
    next.ask(0, Step.ROLLBACK.name());
    watch.note("rollback, under load");
    next.askAll(Step.OFFER + " 0");

    page.note("lag of the database in s, p50, p99 and most: " + lags(database, news));
    page.note(
        String.format(
            Locale.ROOT,
            "most heap of a node after a collection: %.0f MiB",
            next.askAll(Step.HEAP.name()).stream()
                .mapToDouble(heap -> heap.get(Figure.PEAK_MEBIBYTES))
                .max()
                .orElseThrow()));
    List<MeasuredRun> counts = next.askAll(Step.COUNT.name());
    page.note(
        String.format(
            Locale.ROOT,
            "the database has each of %,.0f acknowledged asks once, and %,.0f asks that have"
                + " failed",
            counts.stream().mapToDouble(count -> count.get(Figure.VERIFIED)).sum(),
            counts.stream().mapToDouble(count -> count.get(Figure.TROUBLED)).sum()));
  }

  /** The new nodes are stopped, as they would take the old cluster's cores. */
  private void measureTriggers(Postgres database, ForkedNodes old, Page page)
      throws IOException, RunFailed {
    old.ask(0, Step.SATURATE + " " + 4 * TURN_SECONDS);
    double[] ratios = new double[triggerTurns];
    for (int turn = 0; turn < triggerTurns; turn++) {
      boolean beginsWith = turn % 2 == 0;
      double first = eventsPerSecond(database, old, beginsWith);
      double second = eventsPerSecond(database, old, !beginsWith);
      ratios[turn] = beginsWith ? first / second : second / first;
    }
    Arrays.sort(ratios);
    page.note(
        String.format(
            Locale.ROOT,
            "with the triggers, against without: %.2f (%.2f to %.2f)",
            ratios[triggerTurns / 2],
            ratios[0],
            ratios[triggerTurns - 1]));
  }

  private static double eventsPerSecond(Postgres database, ForkedNodes old, boolean hasTriggers)
      throws IOException, RunFailed {
    for (String table : List.of("event_journal", "event_tag")) {
      database.execute(
          "alter table %s %s trigger user".formatted(table, hasTriggers ? "enable" : "disable"));
    }
    database.execute("truncate troupe_event_journal_changes");
    Done load = Share.sum(old.askAll(Step.SATURATE + " " + TURN_SECONDS));
    boolean hasNotes =
        !database.execute("select count(*) from troupe_event_journal_changes").equals("0");
    if (load.failures() > 0 || hasNotes != hasTriggers) {
      throw new IllegalStateException("an ask has failed, or the triggers were not switched");
    }
    double rate = load.operations() * 1e9 / load.nanos();
    System.err.printf(
        Locale.ROOT, "%s triggers: %,.0f events/s%n", hasTriggers ? "with" : "without", rate);
    return rate;
  }

  private static String lags(Postgres database, String rows) {
    return database.execute(
        """
        select percentile_disc(array[0.5, 0.99, 1]) within group (order by round(
          extract(epoch from arrived)
            - split_part(%s, ' ', 1)::numeric / 1000, 2))
        """
                .formatted(MigrateMain.NOTE)
            + rows);
  }

  private ForkedNodes start(Path scratch, Postgres database, String name, int count)
      throws IOException, RunFailed {
    ClusterSpec spec = new ClusterSpec(scratch, FreePorts.take(count));
    String shared =
        """
        pekko.actor { provider = cluster, serialization-bindings { "%s" = jackson-json, "%s" = jackson-json } }
        pekko.cluster.seed-nodes = %s
        pekko.cluster.sharding.passivation { strategy = default-strategy, default-strategy.active-entity-limit = 5000 }
        pekko.remote.artery.canonical.hostname = 127.0.0.1
        %s = "%s"
        """
                .formatted(
                    Booked.class.getName(),
                    Book.class.getName(),
                    spec.addresses(MigrateMain.SYSTEM),
                    MigrateMain.URL_KEY,
                    database.url())
            + ForkedNodes.SETTINGS
            + Store.POSTGRESQL.settings();
    return new ForkedNodes(
        new ForkedJvm.Options(List.of(), scratch, Optional.empty()),
        name,
        ClusterSpec.NODE_OPTIONS,
        MigrateMain.class,
        count,
        node ->
            List.of(
                String.valueOf(node),
                String.valueOf(entities),
                "%s%npekko.remote.artery.canonical.port = %d%n%s"
                    .formatted(
                        shared,
                        spec.ports().get(node),
                        count == NODES ? ON_TROUPE.formatted(node) : "")));
  }

  /** Times steps, and tells how much of the cores other programs have taken meanwhile. */
  private static final class Watch {
    private final Page page;
    private final Postgres database;
    private final List<ForkedNodes> clusters;
    private ResourceUse before = ResourceUse.now();
    private Map<Long, Long> ownNanos;

    Watch(Page page, Postgres database, ForkedNodes... clusters) {
      this.page = page;
      this.database = database;
      this.clusters = List.of(clusters);
      this.ownNanos = ownNanos();
    }

    /** By process, as one that ends would take its time out of a sum. */
    private Map<Long, Long> ownNanos() {
      return Stream.concat(database.processes(), clusters.stream().flatMap(ForkedNodes::processes))
          .collect(
              Collectors.toMap(
                  ProcessHandle::pid,
                  process -> process.info().totalCpuDuration().map(Duration::toNanos).orElse(0L),
                  Math::max));
    }

    void note(String step) {
      ResourceUse used = ResourceUse.now().minus(before);
      double cores = (double) used.wallNanos() * Runtime.getRuntime().availableProcessors();
      long own =
          ownNanos().entrySet().stream()
              .mapToLong(it -> Math.max(0, it.getValue() - ownNanos.getOrDefault(it.getKey(), 0L)))
              .sum();
      double others = used.shareOfOthers() - own / cores;
      page.note(
          String.format(
              Locale.ROOT,
              "%s: %.1f s (%.0f %% CPU of others)",
              step,
              used.wallNanos() / 1e9,
              100 * Math.max(0, others)));
      System.err.println("done: " + step);
      before = ResourceUse.now();
      ownNanos = ownNanos();
    }
  }
}
