package io.troupe.bench.once;

import io.troupe.bench.driver.OpenLoop;
import io.troupe.bench.driver.Table;
import io.troupe.bench.once.Wallet.Work;
import io.troupe.bench.once.Wallets.Kind;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import org.HdrHistogram.Histogram;

/** Measures what the calls to a provider that is down cost other calls, sends and timers. */
final class Outage {
  private static final int CALLS_IN_WRITE = 100;
  private static final int WRITES_AT_ONCE = 4;
  private static final int PROBES_PER_SECOND = 20;
  private static final int SHORT_PROBING_SECONDS = 5;
  private static final Executor OWN_THREAD = task -> new Thread(task, "outage").start();

  private final Wallets wallets;
  private final Providers providers;
  private final AtomicInteger probes = new AtomicInteger();
  private final Table table =
      new Table()
          .text("the calls of the outage")
          .column("s", "%.0f")
          .column("their attempts", "%,d")
          .column("others", "%,d")
          .column("p99 ms of calls", "%,.0f")
          .column("of sends", "%,.0f")
          .column("of timers", "%,.0f")
          .column("max ms", "%,.0f")
          .column("heap MiB of three nodes", "%,d")
          .column("of at most", "%,d");

  Outage(Wallets wallets, Providers providers) {
    this.wallets = wallets;
    this.providers = providers;
  }

  /** Leaves the calls waiting. */
  void measure(int calls, int seconds) {
    int shortly = Math.min(seconds, SHORT_PROBING_SECONDS);
    probe("none yet", shortly, () -> true);
    CompletableFuture<Void> written = CompletableFuture.runAsync(() -> write(calls), OWN_THREAD);
    probe(
        "%,d are written and fail".formatted(calls),
        shortly,
        () ->
            written.isCompletedExceptionally()
                || (written.isDone() && providers.refused() >= calls));
    written.join();
    probe("%,d wait".formatted(calls), seconds, () -> true);
    System.out.println();
  }

  private void write(int calls) {
    wallets.forEach(
        (calls + CALLS_IN_WRITE - 1) / CALLS_IN_WRITE,
        WRITES_AT_ONCE,
        number -> {
          int count = Math.min(CALLS_IN_WRITE, calls - number * CALLS_IN_WRITE);
          return Wallets.begin(
              wallets.wallet("outage-", number),
              new Wallet.Begun(Work.FAILING_CALL, count, Wallet.NO_CALLER));
        });
  }

  /** Probes for some seconds, and then for as long again until it is over. */
  private void probe(String stage, int seconds, BooleanSupplier isOver) {
    long began = System.nanoTime();
    long refused = providers.refused();
    List<Histogram> took =
        List.<IntFunction<CompletionStage<?>>>of(
                caller -> wallets.request(Work.QUICK_CALL, caller),
                caller -> wallets.request(Kind.TRANSFER, caller),
                caller -> wallets.request(Work.TIMER, caller))
            .stream()
            .map(it -> CompletableFuture.supplyAsync(() -> offer(it, seconds, isOver), OWN_THREAD))
            .toList()
            .stream()
            .map(CompletableFuture::join)
            .toList();
    double lasted = (System.nanoTime() - began) / 1e9;
    long attempts = providers.refused() - refused;
    System.gc();
    MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
    table.print(
        stage,
        lasted,
        attempts,
        took.stream().mapToLong(Histogram::getTotalCount).sum(),
        took.get(0).getValueAtPercentile(99) / 1e6,
        took.get(1).getValueAtPercentile(99) / 1e6,
        took.get(2).getValueAtPercentile(99) / 1e6,
        took.stream().mapToLong(Histogram::getMaxValue).max().orElseThrow() / 1e6,
        heap.getUsed() >> 20,
        heap.getMax() >> 20);
  }

  private Histogram offer(
      IntFunction<CompletionStage<?>> request, int seconds, BooleanSupplier isOver) {
    Histogram took = new Histogram(3);
    do {
      took.add(
          OpenLoop.run(
                  PROBES_PER_SECOND,
                  seconds,
                  probes.get(),
                  () -> request.apply(probes.getAndIncrement() % wallets.callers()))
              .latencies());
    } while (!isOver.getAsBoolean());
    return took;
  }
}
