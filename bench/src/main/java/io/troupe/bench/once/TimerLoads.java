package io.troupe.bench.once;

import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.ResourceUse;
import io.troupe.bench.driver.Table;
import io.troupe.bench.once.Wallets.Kind;
import io.troupe.testkit.multijvm.Waiting;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** Measures timers that are due together, and timers that wait. */
final class TimerLoads {
  /** So many timers are being set at a time. */
  private static final int TIMERS_AT_ONCE = 5_000;

  /** So many timers that wait are set in one write, so that a million take little time. */
  private static final int WAITING_IN_WRITE = 100;

  private static final int OTHER_CALLERS = 5;
  private static final Executor AFTER_A_PAUSE =
      CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, Runnable::run);

  /**
   * @param seconds from the time at which they were due until the last had taken effect
   * @param others the latencies of other entities meanwhile, in nanoseconds
   */
  private record Fired(
      int timers, double setMicros, double micros, double seconds, Histogram others) {}

  private final Wallets wallets;
  private final int timersEach;
  private int batches;

  /** The time that it took last to set one timer. */
  private double millisToSet;

  /**
   * @param timersEach how many of the timers that are due together belong to one entity
   */
  TimerLoads(Wallets wallets, int timersEach) {
    this.wallets = wallets;
    this.timersEach = timersEach;
  }

  /** Fires some timers, to compile their code and to learn how long it takes to set one. */
  void warmUp(int timers) {
    fire(timers);
  }

  /** Prints what it takes to fire so many timers, and a tenth of them before and after. */
  void compareDue(int timers) {
    Table table =
        new Table()
            .column("timers due together", "%,d")
            .column("us CPU to set one", "%.0f")
            .column("us CPU to fire one", "%.0f")
            .column("s until the last", "%.1f")
            .column("asks to others", "%,d")
            .column("their p99 ms", "%,.0f")
            .column("their max ms", "%,.0f");
    double[] micros = new double[3];
    for (int turn = 0; turn < micros.length; turn++) {
      Fired fired = fire(turn == 1 ? timers : timers / 10);
      micros[turn] = fired.setMicros() + fired.micros();
      table.print(
          fired.timers(),
          fired.setMicros(),
          fired.micros(),
          fired.seconds(),
          fired.others().getTotalCount(),
          fired.others().getValueAtPercentile(99) / 1e6,
          fired.others().getMaxValue() / 1e6);
    }
    System.out.printf(
        "%nAll took effect once. Ten times the timers cost %.2f times the CPU for each.%n%n",
        2 * micros[1] / (micros[0] + micros[2]));
  }

  private Fired fire(int wanted) {
    int entities = Math.max(1, wanted / timersEach);
    int timers = entities * timersEach;
    String prefix = "due-" + ++batches + "-";
    long rings = wallets.rings() + timers;
    long beganMillis = System.currentTimeMillis();
    long due = beganMillis + 3_500 + (long) (2 * millisToSet * timers);
    long setNanos =
        Wallets.cpuNanosOf(() -> {
          schedule(prefix, 0, entities, timersEach, due);
          millisToSet = (System.currentTimeMillis() - beganMillis) / (double) timers;
        });
    long earlyMillis = due - System.currentTimeMillis();
    if (earlyMillis < 0 && batches > 1) {
      System.out.println("The next timers were due before all were set: their row says little.");
    }
    Waiting.pause(TimeUnit.MILLISECONDS.toNanos(Math.max(0, earlyMillis)));
    Histogram others = new ConcurrentHistogram(3);
    long[] lastMillis = new long[1];
    long firedNanos =
        Wallets.cpuNanosOf(() -> {
          ClosedLoop loop =
              new ClosedLoop(OTHER_CALLERS)
                  .ask((caller, n) -> askOther(n * OTHER_CALLERS + caller, others));
          Waiting.until(
              timers + " timers have taken effect",
              Duration.ofMinutes(15),
              () -> Optional.of(wallets.rings()).filter(now -> now >= rings));
          lastMillis[0] = System.currentTimeMillis();
          loop.stop();
        });
    Wallets.requireEvents(entities + timers, wallets.count(Wallet.ONCE, prefix, entities));
    return new Fired(
        timers,
        setNanos / 1e3 / timers,
        firedNanos / 1e3 / timers,
        (lastMillis[0] - due) / 1e3,
        others);
  }

  /** Has another entity store an event, and then pauses, so that these asks cost little. */
  private CompletableFuture<?> askOther(int number, Histogram latencies) {
    long sentNanos = System.nanoTime();
    return wallets
        .request(Kind.PLAIN_WITH_EFFECTS, number % wallets.callers())
        .toCompletableFuture()
        .thenRun(() -> latencies.recordValue(System.nanoTime() - sentNanos))
        .thenRunAsync(() -> {}, AFTER_A_PAUSE);
  }

  private void schedule(String prefix, int first, int entities, int each, long due) {
    wallets.forEach(
        entities,
        Math.max(1, Math.min(wallets.callers(), TIMERS_AT_ONCE / each)),
        number ->
            wallets
                .wallet(prefix, first + number)
                .<Wallet.Reply>ask(
                    replyTo -> new Wallet.Schedule(each, due, replyTo), Wallets.TIMEOUT));
  }

  /** Prints heap and idle CPU with no timer that waits, with a tenth of them, and with all. */
  void compareWaiting(int timers, double idleSeconds) {
    Table table =
        new Table()
            .column("timers that wait", "%,d")
            .column("us CPU to set one", "%.0f")
            .column("heap MiB of three nodes", "%,.0f")
            .column("% of a core idle", "%.1f");
    long due = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
    int set = 0;
    for (int wanted : new int[] {0, timers / 10, timers}) {
      int first = set;
      int entities = wanted / WAITING_IN_WRITE - set;
      long cpuNanos =
          Wallets.cpuNanosOf(() -> schedule("waiting-", first, entities, WAITING_IN_WRITE, due));
      set += entities;
      Wallets.awaitQuiet(2 * idleSeconds);
      System.gc();
      long heapBytes = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
      ResourceUse idle = ResourceUse.during(idleSeconds);
      table.print(
          set * WAITING_IN_WRITE,
          entities == 0 ? 0 : cpuNanos / 1e3 / entities / WAITING_IN_WRITE,
          heapBytes / (double) (1 << 20),
          100.0 * idle.cpuNanos() / idle.wallNanos());
    }
    System.out.println();
  }
}
