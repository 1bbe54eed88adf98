package io.troupe.bench.once;

import io.troupe.bench.driver.Pairs;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.bench.once.Wallet.Work;
import io.troupe.bench.once.Wallets.Kind;
import java.time.Duration;

/** Compares many calls with as many timers of 0 ms, in turns. */
final class CallLoads {
  private final Wallets wallets;
  private final int count;

  /**
   * @param count the calls, or the timers, of a turn
   */
  CallLoads(Wallets wallets, int count) {
    this.wallets = wallets;
    this.count = count;
  }

  void warmUp(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    while (System.nanoTime() - end < 0) {
      wallets.complete(Work.TIMER, count);
      wallets.complete(Work.QUICK_CALL, count);
      wallets.repeat(Kind.TRANSFER, count / 10);
    }
  }

  void compareCpu(int rounds) {
    Wallets.awaitQuiet(10);
    Pairs micros =
        new Pairs(rounds, () -> microsEach(Work.TIMER), () -> microsEach(Work.QUICK_CALL));
    Sample ratios = new Sample(micros.map((timer, call) -> call / timer));
    new Table()
        .column("in a turn", "%,d")
        .column("us CPU for a timer", "%.0f")
        .column("us CPU for a call and its result", "%.0f")
        .column("ratio")
        .print(count, micros.meanWithout(), micros.meanWith(), ratios.medianAndRange());
    System.out.println();
  }

  private double microsEach(Work work) {
    return Wallets.cpuNanosOf(() -> wallets.complete(work, count)) / 1e3 / count;
  }

  void compareSlow(int rounds, double leastSeconds) {
    Pairs seconds = new Pairs(rounds, () -> secondsOf(Work.TIMER), () -> secondsOf(Work.SLOW_CALL));
    Sample ratios =
        new Sample(seconds.map((timers, calls) -> calls / Math.max(timers, leastSeconds)));
    new Table()
        .column("slow calls", "%,d")
        .column("s", "%.1f")
        .column("least s", "%.1f")
        .column("s of as many timers", "%.1f")
        .column("ratio to the longer")
        .print(
            count,
            seconds.meanWith(),
            leastSeconds,
            seconds.meanWithout(),
            ratios.medianAndRange());
    System.out.println();
  }

  private double secondsOf(Work work) {
    Wallets.awaitQuiet(2);
    long began = System.nanoTime();
    wallets.complete(work, count);
    return (System.nanoTime() - began) / 1e9;
  }
}
