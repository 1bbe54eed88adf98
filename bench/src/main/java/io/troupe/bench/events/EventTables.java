package io.troupe.bench.events;

import static io.troupe.bench.events.Contestant.PG3;
import static io.troupe.bench.events.Contestant.TROUPE;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Page;
import io.troupe.bench.driver.Rounds;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.bench.events.Contest.Entry;
import io.troupe.bench.events.Load.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.DoubleStream;

/** The tables of a {@link Page} that compare events and answers with those on PostgreSQL. */
public final class EventTables {
  private static final List<Contestant> SIDES = List.of(TROUPE, PG3);
  static final List<Integer> RATES = List.of(200, 500, 1000, 2000, 4000, 8000);
  private static final int REFINEMENTS = 2;
  private static final int REPLAYED_ENTITIES = 10_000;

  /** A turn at full load is so much longer, so that it pays for its compactions and checkpoints. */
  static final int LONG_TURN = 6;

  private static final Load SLOW = new Load(Kind.EVENTS, RATES.get(0));
  private static final Load BESIDE_REPLAY = new Load(Kind.BESIDE_A_REPLAY, RATES.get(0));
  private static final Load FULL = Load.atFullSpeed(Kind.EVENTS);
  private static final Load ANSWERS = Load.atFullSpeed(Kind.ANSWERS);
  private static final Load UNDER_LEASE = Load.atFullSpeed(Kind.ANSWERS_UNDER_LEASE);

  private final Page page;
  private final Contest contest;
  private final LatencyCurves curves = new LatencyCurves(SIDES, RATES);
  private final Map<Entry, List<MeasuredRun>> turns = new HashMap<>();

  /** Takes the number of rounds that each load gets. */
  public EventTables(Page page, Rounds rounds, int count, ForkedJvm.Options forks) {
    this.page = page;
    this.contest =
        new Contest(
            1000 * EntityWorkload.ENTITIES_FOR_A_CALLER, rounds, count, Duration.ZERO, forks);
  }

  /** Measures in turns of so many seconds, and adds the tables. */
  public void measure(double warmupSeconds, double seconds, Path plot)
      throws RunFailed, IOException {
    for (Contestant side : SIDES) {
      contest.start(side, REPLAYED_ENTITIES, LatencyCurves.WARM_UP, warmupSeconds);
    }
    turns.putAll(curves.measure(contest, REFINEMENTS, seconds));
    Files.writeString(plot, curves.picture());
    List<Entry> replays = onBothSides(BESIDE_REPLAY);
    for (List<Entry> entries : List.of(replays, Phase.ANSWERS.entries(SIDES))) {
      contest.warmUpFurther(entries, warmupSeconds);
      turns.putAll(contest.compare(entries, seconds));
    }
    // Full load comes last, as it leaves the faster side with the larger store.
    turns.putAll(contest.compare(onBothSides(FULL), seconds * LONG_TURN));
    String details = contest.finish("");

    addThroughput();
    addLatency();
    addReplay();
    addAnswers();
    page.section("All figures of the events and answers", details);
  }

  private static List<Entry> onBothSides(Load load) {
    return SIDES.stream().map(side -> new Entry(side, load)).toList();
  }

  private void addThroughput() {
    page.compareRates("events a second at full load", of(TROUPE, FULL), of(PG3, FULL));
    double kept = curves.of(TROUPE).highestKept() / (double) curves.of(PG3).highestKept();
    if (Double.isFinite(kept) && kept > 0) {
      page.compare(
          "events a second with a p99 under " + LatencyCurve.LIMIT_MILLIS + " ms",
          new Sample(DoubleStream.of(kept)));
    }
    Table full = sides("at full load");
    row(full, "events a second", FULL, Figure.RATE);
    row(full, "CPU for an event, µs", FULL, Figure.CPU_MICROS);
    page.section("Throughput", full + "\n" + curves.highestRates());
  }

  private void addLatency() {
    compareCosts("p50 latency at 200 events a second", SLOW, Figure.P50_MILLIS);
    compareCosts("CPU at 200 events a second", SLOW, Figure.CPU_MICROS);
    List<Figure> figures = List.of(Figure.P50_MILLIS, Figure.P99_MILLIS, Figure.CPU_PERCENT);
    Table table = new Table().column("events a second", "%,d");
    SIDES.forEach(
        side -> table.column(side.title() + ": p50, ms").column("p99, ms").column("% of the CPU"));
    for (int rate : RATES) {
      List<Entry> entries = onBothSides(new Load(Kind.EVENTS, rate));
      if (entries.stream().anyMatch(turns::containsKey)) {
        List<Object> row = new ArrayList<>(List.of(rate));
        for (Entry entry : entries) {
          figures.forEach(figure ->
              row.add(turns.containsKey(entry) ? Page.median(turns.get(entry), figure) : ""));
        }
        table.row(row.toArray());
      }
    }
    page.section("Latency", table);
  }

  private void addReplay() {
    compareCosts("p99 latency beside a replay", BESIDE_REPLAY, Figure.P99_MILLIS);
    compareCosts("the time of that replay", BESIDE_REPLAY, Figure.SECONDS);
    Table table = sides("beside a replay");
    row(table, "the callers' p50, ms", BESIDE_REPLAY, Figure.P50_MILLIS);
    row(table, "the callers' p99, ms", BESIDE_REPLAY, Figure.P99_MILLIS);
    row(table, "the replay, s", BESIDE_REPLAY, Figure.SECONDS);
    page.section("Callers beside a replay", table);
  }

  private void addAnswers() {
    page.compareRates("answers from memory a second", of(TROUPE, ANSWERS), of(PG3, ANSWERS));
    Table table = sides("answers a second");
    row(table, "by default", ANSWERS, Figure.RATE);
    table.row("under the lease", Page.median(of(TROUPE, UNDER_LEASE), Figure.RATE), "");
    page.section("Answers from memory", table);
  }

  private void compareCosts(String measure, Load load, Figure figure) {
    page.compareCosts(measure, figure, of(TROUPE, load), of(PG3, load));
  }

  private static Table sides(String head) {
    return new Table().text(head).column(TROUPE.title()).column(PG3.title());
  }

  private void row(Table table, String title, Load load, Figure figure) {
    table.row(title, Page.median(of(TROUPE, load), figure), Page.median(of(PG3, load), figure));
  }

  private List<MeasuredRun> of(Contestant side, Load load) {
    return Objects.requireNonNull(turns.get(new Entry(side, load)));
  }
}
