package io.troupe.bench.once;

import io.troupe.bench.driver.OpenLoop;
import io.troupe.bench.driver.Table;
import io.troupe.bench.once.Wallet.Work;
import io.troupe.testkit.multijvm.Waiting;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.HdrHistogram.Histogram;

/** Measures calls under a rate, and beside a group whose calls all time out. */
record CallLimits(Wallets wallets, Providers providers) {
  private static final int CALLS_IN_WRITE = 500;
  private static final int PROBES_PER_SECOND = 50;

  void measureRate(int calls) {
    long began = System.nanoTime();
    wallets.complete(Work.LIMITED_CALL, calls);
    new Table()
        .column("calls", "%,d")
        .column("allowed in a second", "%d")
        .column("refusals", "%,d")
        .column("s", "%.1f")
        .print(calls, Providers.RATE, providers.overRate(), (System.nanoTime() - began) / 1e9);
    System.out.println();
  }

  /** Leaves the calls of the bad group waiting. */
  void measureBesideBadGroup(int calls, int seconds) {
    for (int left = calls; left > 0; left -= CALLS_IN_WRITE) {
      Wallet.Begun work =
          new Wallet.Begun(Work.HOOK_CALL, Math.min(left, CALLS_IN_WRITE), Wallet.NO_CALLER);
      Wallets.begin(wallets.wallet("bad-", 0), work).toCompletableFuture().join();
    }
    long timedOut = System.nanoTime() + Providers.HOOK_TIMEOUT.toNanos();
    Waiting.until(
        "the first calls time out",
        Wallets.TIMEOUT,
        () -> Optional.of(System.nanoTime()).filter(now -> now - timedOut >= 0));
    AtomicInteger probes = new AtomicInteger();
    Histogram took =
        OpenLoop.run(
                PROBES_PER_SECOND,
                seconds,
                0,
                () -> wallets.request(Work.HOOK_CALL, probes.getAndIncrement() % wallets.callers()))
            .latencies();
    new Table()
        .column("calls that time out", "%,d")
        .column("their attempts", "%,d")
        .column("good calls", "%,d")
        .column("p99 ms", "%,.0f")
        .column("max ms", "%,.0f")
        .print(
            calls,
            providers.unanswered(),
            took.getTotalCount(),
            took.getValueAtPercentile(99) / 1e6,
            took.getMaxValue() / 1e6);
    System.out.println();
  }
}
