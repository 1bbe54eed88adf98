package io.troupe.bench.events;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.bench.events.Contest.Entry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** Puts Troupe's rates and costs into one table, as multiples of those of a tuned PostgreSQL. */
@Command(
    name = "ratios",
    description = {
      "Rates, CPU, garbage, warm-up and the time of each call, beside Cluster Sharding with",
      "pekko-persistence-jdbc, in one table. Needs Debian's package postgresql."
    })
public final class RatiosBenchmark extends ContestBenchmark {

  /** The parts, in the order in which they run. */
  enum Part {
    LIGHT,
    IDLE,
    RATES,
    FULL,
    CALLS
  }

  private static final Load LIGHT_LOAD = new Load(Load.Kind.EVENTS, 200);

  /** A lone caller needs shorter turns and warm-ups than the loads do. */
  private static final double SHARE_OF_A_CALL = 0.25;

  @Option(names = "--parts", split = ",", description = "What is measured after the warm-up.")
  private List<Part> parts = List.of(Part.values());

  @Option(names = "--rates", split = ",", description = "Events a second that RATES offers.")
  private List<Integer> rates = EventTables.RATES;

  @Option(
      names = "--refine",
      description = "How often RATES halves the gap above each highest rate.")
  private int refinements = 3;

  @Option(
      names = "--calls",
      split = ",",
      converter = CallConverter.class,
      description = "Of CALLS, each as KIND:SIZE.")
  private List<Call> calls = Call.all();

  private final Table table = new Table().text("measure");
  private List<Contestant> contestants = List.of();

  static final class CallConverter implements ITypeConverter<Call> {
    @Override
    public Call convert(String text) {
      return Call.parse(text);
    }
  }

  public RatiosBenchmark() {
    super(/* seconds= */ 8, MAX_WARM_UP_SECONDS, /* rounds= */ 3);
    entities = 1000 * EntityWorkload.ENTITIES_FOR_A_CALLER;
  }

  @Override
  protected void checkOptions() {
    super.checkOptions();
    requireAtLeast(1, "--rates", rates);
    requireAtLeast(0, "--refine", List.of(refinements));
  }

  @Override
  String measure(Contest contest, List<Contestant> all) throws RunFailed, IOException {
    contestants = all;
    all.forEach(it -> table.column(it.title()));
    allButLast().forEach(it -> table.column(it.title() + " / " + all.getLast().title()));
    for (Contestant contestant : all) {
      contest.start(contestant, LatencyCurves.WARM_UP, warmupSeconds);
    }
    row("time until the warm-up ends, s", Figure.SECONDS, it -> List.of(contest.warmUpOf(it)));
    row(
        "CPU of the compilers until then, s",
        Figure.COMPILER_SECONDS,
        it -> List.of(contest.warmUpOf(it)));
    for (Part part : EnumSet.copyOf(parts)) {
      switch (part) {
        case LIGHT -> measureLightLoad(contest);
        case IDLE ->
            row(
                "CPU of an idle node, % of a core",
                Figure.IDLE_PERCENT, turnsOf(contest.idle(seconds)));
        case RATES -> measureRates(contest);
        case FULL -> measureFullLoad(contest);
        case CALLS -> measureCalls(contest);
      }
    }
    return table + "\n";
  }

  private void measureLightLoad(Contest contest) throws RunFailed, IOException {
    contest.warmUpFurther(entries(LIGHT_LOAD), warmupSeconds);
    row(
        "CPU for an event at 200 a second, µs",
        Figure.CPU_MICROS,
        compare(contest, LIGHT_LOAD, seconds));
  }

  private void measureRates(Contest contest) throws RunFailed, IOException {
    LatencyCurves curves = new LatencyCurves(contestants, rates);
    curves.measure(contest, refinements, seconds);
    row(
        "events a second with a p99 under " + LatencyCurve.LIMIT_MILLIS + " ms",
        Figure.RATE,
        it -> List.of(MeasuredRun.NONE.with(Figure.RATE, curves.of(it).highestKept())));
  }

  private void measureFullLoad(Contest contest) throws RunFailed, IOException {
    var turns =
        compare(contest, Load.atFullSpeed(Load.Kind.EVENTS), seconds * EventTables.LONG_TURN);
    row("events a second at full load", Figure.RATE, turns);
    row("CPU for an event at full load, µs", Figure.CPU_MICROS, turns);
    row("garbage for an event at full load, bytes", Figure.HEAP_BYTES, turns);
  }

  private void measureCalls(Contest contest) throws RunFailed, IOException {
    for (Call call : calls) {
      Load load = Load.of(call);
      contest.warmUpFurther(entries(load), warmupSeconds * SHARE_OF_A_CALL);
      row(
          call.title() + ", ms",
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

  private List<Contestant> allButLast() {
    return contestants.subList(0, contestants.size() - 1);
  }

  /** Adds the medians, and their ratios. A row is also printed at once, in case the run fails. */
  private void row(String measure, Figure figure, Function<Contestant, List<MeasuredRun>> turns) {
    List<Object> row = new ArrayList<>(List.of(measure));
    contestants.forEach(it -> row.add(figure.show(Sample.of(turns.apply(it), figure).median())));
    for (Contestant contestant : allButLast()) {
      Sample ratios =
          Sample.ofRatios(turns.apply(contestant), turns.apply(contestants.getLast()), figure);
      row.add(Double.isFinite(ratios.median()) ? ratios.medianAndRange() : "");
    }
    table.row(row.toArray());
    System.err.println(row);
  }
}
