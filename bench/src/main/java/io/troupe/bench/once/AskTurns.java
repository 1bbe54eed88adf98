package io.troupe.bench.once;

import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.Pairs;
import io.troupe.bench.driver.ResourceUse;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.bench.once.Wallets.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Compares kinds of requests, and stores with few and with many keys, in turns. */
final class AskTurns {
  private AskTurns() {}

  /** Prints the rate of each kind, and its ratio to that of the first kind in the same round. */
  static void compareKinds(Wallets wallets, List<Kind> kinds, int rounds, double seconds) {
    Map<Kind, List<MeasuredRun>> runs = new LinkedHashMap<>();
    List<Kind> order = new ArrayList<>(kinds);
    for (int round = 0; round < rounds; round++) {
      for (Kind kind : order) {
        runs.computeIfAbsent(kind, any -> new ArrayList<>()).add(turn(wallets, kind, seconds));
      }
      Collections.reverse(order);
    }
    List<MeasuredRun> first = runs.getOrDefault(kinds.get(0), List.of());
    List<Figure> figures =
        List.of(
            Figure.RATE,
            Figure.P50_MILLIS,
            Figure.CPU_MICROS,
            Figure.HEAP_BYTES,
            Figure.COMPILING_PERCENT,
            Figure.OTHERS_PERCENT);
    Table table = new Table().text("request").column("ratio of rates", "%.2f").column("range");
    figures.forEach(figure -> table.column(figure.title()));
    runs.forEach((kind, turns) -> {
      Sample ratios = Sample.ofRatios(turns, first, Figure.RATE);
      List<Object> row =
          new ArrayList<>(
              List.of(kind.title(), ratios.median(), ratios.range("%.2f to %.2f", 0, 100)));
      figures.forEach(figure -> row.add(figure.show(Sample.of(turns, figure).median())));
      table.row(row.toArray());
    });
    System.out.println(table);
  }

  private static MeasuredRun turn(Wallets wallets, Kind kind, double seconds) {
    Wallets.awaitQuiet(2);
    ResourceUse before = ResourceUse.now();
    ClosedLoop.Done done = wallets.run(kind, seconds);
    ResourceUse used = ResourceUse.now().minus(before);
    return MeasuredRun.of(done.operations(), done.latencies(), used, Map.of());
  }

  /**
   * Prints the CPU time of an ask with a caller's key in two stores. During the turns, the smaller
   * one grows from half of {@code keys} to one and a half times as many.
   */
  static void compareKeys(Wallets few, Wallets many, int keys, int rounds) {
    few.repeat(Kind.CALLERS_KEY, keys / 2);
    many.repeat(Kind.CALLERS_KEY, 10L * keys - keys / 2 - many.callersKeys());
    Wallets.awaitQuiet(15);
    int asks = Math.max(1, keys / rounds);
    Pairs micros = new Pairs(rounds, () -> microsEach(few, asks), () -> microsEach(many, asks));
    Sample ratios = new Sample(micros.map((small, large) -> large / small));
    long half = (long) asks * rounds / 2;
    new Table()
        .column("callers' keys stored", "%,d")
        .column("us CPU for an ask", "%.0f")
        .column("keys in the other store", "%,d")
        .column("us CPU there", "%.0f")
        .column("ratio", "%.2f")
        .column("range")
        .print(
            few.callersKeys() - half,
            micros.meanWithout(),
            many.callersKeys() - half,
            micros.meanWith(),
            ratios.median(),
            ratios.range("%.2f to %.2f", 0, 100));
    System.out.println();
  }

  private static double microsEach(Wallets wallets, int asks) {
    return Wallets.cpuNanosOf(() -> wallets.repeat(Kind.CALLERS_KEY, asks)) / 1e3 / asks;
  }
}
