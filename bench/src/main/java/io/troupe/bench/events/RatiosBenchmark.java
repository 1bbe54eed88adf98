package io.troupe.bench.events;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.NodesBenchmark;
import io.troupe.bench.driver.Page;
import io.troupe.bench.driver.Rounds;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.bench.events.Contest.Entry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** Has the same entities take turns on Troupe and on a tuned PostgreSQL, and gives the ratios. */
@Command(
    name = "ratios",
    description = {
      "Throughput, latency, CPU and the time of each call, beside Cluster Sharding with",
      "pekko-persistence-jdbc. Needs Debian's package postgresql."
    })
public final class RatiosBenchmark extends NodesBenchmark {

  /** The parts, in the order in which they run. */
  enum Part {
    IDLE,
    LATENCY,
    ANSWERS,
    THROUGHPUT,
    CALLS
  }

  /** A turn at full load is so much longer, so that it pays for its compactions and checkpoints. */
  private static final int LONG_TURN = 6;

  /** A lone caller needs shorter turns and warm-ups than the loads do. */
  private static final double SHARE_OF_A_CALL = 0.25;

  @Option(names = "--parts", split = ",", description = "What is measured after the warm-up.")
  private List<Part> parts = List.of(Part.values());

  @Option(names = "--rates", split = ",", description = "The events/s that LATENCY offers.")
  private List<Integer> rates = List.of(200, 500, 1000, 2000, 4000, 8000);

  @Option(
      names = "--refine",
      description = "How often LATENCY halves the gap above each highest rate.")
  private int refinements = 2;

  @Option(
      names = "--calls",
      split = ",",
      converter = CallConverter.class,
      description = "Of CALLS, each as KIND:SIZE.")
  private List<Call> calls = Call.ofThePage();

  @Option(
      names = "--stores",
      split = ",",
      description =
          "Who takes part: troupe, postgresql, the hash of a commit, or a directory of classes."
              + " The last is the baseline.")
  private List<String> stores = Contestant.names();

  @Option(names = "--entities", description = "How many; all stay in memory.")
  private int entities = 1000 * EntityWorkload.ENTITIES_FOR_A_CALLER;

  @Option(
      names = "--round-trip",
      description = "Milliseconds that proxies add to a round trip between any two processes.")
  private double roundTripMillis;

  @Option(
      names = "--max-others",
      description = "A round is repeated if others take more percent of the cores in a turn.")
  private int maxOthersPercent = 100;

  private List<Contestant> contestants = List.of();

  static final class CallConverter implements ITypeConverter<Call> {
    @Override
    public Call convert(String text) {
      return Call.parse(text);
    }
  }

  public RatiosBenchmark() {
    super(/* seconds= */ 5, /* warmupSeconds= */ 180, /* rounds= */ 3);
  }

  @Override
  protected void checkOptions() {
    super.checkOptions();
    requireStores(stores, Contestant.names());
    requireAtLeast(1, "--rates", rates);
    requireAtLeast(0, "--refine", List.of(refinements));
    requireAtLeast(10, "--entities", List.of(entities));
    requireAtLeast(1, "--max-others", List.of(maxOthersPercent));
    require(roundTripMillis >= 0, "--round-trip", roundTripMillis, "must not be negative");
  }

  @Override
  protected void measure(ForkedJvm.Options forks, Page page) throws RunFailed, IOException {
    contestants = stores.stream().flatMap(store -> Contestant.of(store).stream()).toList();
    Table throughput = page.section("Throughput", comparison("throughput"));
    Table latency = page.section("Latency", new Table());
    Table costs = page.section("CPU and garbage", comparison("cost"));
    Table callTimes = page.section("Single calls", comparison("median time, ms"));

    Duration roundTrip = Duration.ofNanos(Math.round(roundTripMillis * 1e6));
    Contest contest = new Contest(entities, new Rounds(maxOthersPercent), rounds, roundTrip, forks);
    for (Contestant contestant : contestants) {
      contest.start(contestant, LatencyCurves.WARM_UP, warmupSeconds);
    }
    row(
        costs,
        "CPU of the compilers in the warm-up, s",
        Figure.COMPILER_SECONDS,
        it -> List.of(contest.warmUpOf(it)));
    for (Part part : EnumSet.copyOf(parts)) {
      switch (part) {
        case IDLE ->
            row(
                costs,
                "CPU of an idle node, % of a core",
                Figure.IDLE_PERCENT,
                turnsOf(contest.idle(seconds)));
        case LATENCY -> measureLatency(contest, throughput, latency, costs);
        case ANSWERS -> measureAnswers(contest, throughput);
        case THROUGHPUT -> measureFullLoad(contest, throughput, costs);
        case CALLS -> measureCalls(contest, callTimes);
      }
    }
    contest.finish(page);
  }

  private void measureLatency(Contest contest, Table throughput, Table latency, Table costs)
      throws RunFailed, IOException {
    Load lightest = new Load(Load.Kind.EVENTS, Collections.min(rates));
    contest.warmUpFurther(entries(lightest), warmupSeconds);
    LatencyCurves curves = new LatencyCurves(contestants, rates);
    Map<Entry, List<MeasuredRun>> turns = curves.measure(contest, refinements, seconds);
    curves.fill(latency);
    row(
        throughput,
        "events/s with a p99 latency under " + LatencyCurve.LIMIT_MILLIS + " ms",
        Figure.RATE,
        it -> List.of(MeasuredRun.NONE.with(Figure.RATE, curves.of(it).highestKept())));
    row(
        costs,
        String.format(Locale.ROOT, "CPU for an event at %,d events/s, µs", lightest.perSecond()),
        Figure.CPU_MICROS,
        turnsOf(turns).compose(it -> new Entry(it, lightest)));
  }

  private void measureAnswers(Contest contest, Table throughput) throws RunFailed, IOException {
    Load usual = Load.atFullSpeed(Load.Kind.ANSWERS);
    Load leased = Load.atFullSpeed(Load.Kind.ANSWERS_UNDER_LEASE);
    List<Entry> all = new ArrayList<>(entries(usual));
    all.addAll(entries(leased));
    contest.warmUpFurther(all, warmupSeconds);
    row(throughput, "answers/s from memory", Figure.RATE, compare(contest, usual, seconds));
    row(
        throughput,
        "answers/s from memory, under the lease",
        Figure.RATE,
        compare(contest, leased, seconds));
  }

  private void measureFullLoad(Contest contest, Table throughput, Table costs)
      throws RunFailed, IOException {
    var turns = compare(contest, Load.atFullSpeed(Load.Kind.EVENTS), seconds * LONG_TURN);
    row(throughput, "events/s at full load", Figure.RATE, turns);
    row(costs, "CPU for an event at full load, µs", Figure.CPU_MICROS, turns);
    row(costs, "garbage for an event at full load, bytes", Figure.HEAP_BYTES, turns);
  }

  private void measureCalls(Contest contest, Table callTimes) throws RunFailed, IOException {
    for (Call call : calls) {
      Load load = Load.of(call);
      contest.warmUpFurther(entries(load), warmupSeconds * SHARE_OF_A_CALL);
      row(
          callTimes,
          call.title(),
          Figure.P50_MILLIS,
          compare(contest, load, seconds * SHARE_OF_A_CALL));
    }
  }

  private List<Entry> entries(Load load) {
    return contestants.stream().map(it -> new Entry(it, load)).toList();
  }

  private Function<Contestant, List<MeasuredRun>> compare(
      Contest contest, Load load, double turnSeconds) throws RunFailed, IOException {
    return turnsOf(contest.compare(entries(load), turnSeconds)).compose(it -> new Entry(it, load));
  }

  private static <K> Function<K, List<MeasuredRun>> turnsOf(Map<K, List<MeasuredRun>> turns) {
    return key -> Objects.requireNonNull(turns.get(key));
  }

  private List<Contestant> allButBaseline() {
    return contestants.subList(0, contestants.size() - 1);
  }

  /** Returns a table with a column for each contestant, and for each ratio to the baseline. */
  private Table comparison(String head) {
    Table table = new Table().text(head);
    contestants.forEach(it -> table.column(it.title()));
    allButBaseline()
        .forEach(it -> table.column(it.title() + " / " + contestants.getLast().title()));
    return table;
  }

  /** Adds the medians and their ratios to a {@link #comparison}. */
  private void row(
      Table table, String measure, Figure figure, Function<Contestant, List<MeasuredRun>> turns) {
    List<Object> row = new ArrayList<>(List.of(measure));
    contestants.forEach(it -> row.add(Page.number(Sample.of(turns.apply(it), figure).median())));
    List<MeasuredRun> baseline = turns.apply(contestants.getLast());
    allButBaseline()
        .forEach(it -> row.add(Page.ratio(Sample.ofRatios(turns.apply(it), baseline, figure))));
    table.print(row.toArray());
  }
}
