package io.troupe.bench.entity;

import io.troupe.bench.driver.Table;
import io.troupe.sharding.AskRefusedException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/** Asks 1,000 entities at a fixed rate, whether they answer or not, and counts the outcomes. */
final class Overload implements AutoCloseable {

  private static final int SECONDS_MEASURED = 5;
  private static final int SECONDS_AFTER = 10;
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final Tallies store;
  private final Duration timeout;
  private final LongAdder answered = new LongAdder();
  private final LongAdder answerNanos = new LongAdder();
  private final LongAdder refused = new LongAdder();
  private final LongAdder timedOut = new LongAdder();

  /** Starts three nodes. */
  Overload(Path directory, Duration timeout) {
    this.store = new Tallies(directory, false);
    this.timeout = timeout;
  }

  /** Prints a line for each second of the overload, and of the time after it. */
  void run(int warmUpSeconds, int factor, int seconds) {
    System.out.printf("warming up for %d s ...%n", warmUpSeconds);
    store.rate(Duration.ofSeconds(warmUpSeconds));
    long rate = (long) store.rate(Duration.ofSeconds(SECONDS_MEASURED));
    System.out.printf("sustained: %,d events/s%n%n", rate);
    Table table = new Table().column("second");
    List.of("asked", "in time", "mean ms", "refused", "timed out", "heap MiB")
        .forEach(head -> table.column(head, "%,d"));
    long inTime = 0;
    for (int second = 1; second <= seconds + SECONDS_AFTER; second++) {
      long asked = offer(second <= seconds ? factor * rate : rate / 2);
      long answers = answered.sumThenReset();
      inTime += second <= seconds ? answers : 0;
      table.print(
          second,
          asked,
          answers,
          TimeUnit.NANOSECONDS.toMillis(answerNanos.sumThenReset() / Math.max(1, answers)),
          refused.sumThenReset(),
          timedOut.sumThenReset(),
          heapAfterCollection() >> 20);
    }
    System.out.printf(
        "%nanswered in time during the overload: %d %% of the sustained rate%n",
        100 * inTime / seconds / rate);
  }

  /** Asks at an even rate for one second; returns how many asks were made. */
  private long offer(long rate) {
    long startNanos = System.nanoTime();
    long asks = 0;
    for (long passed = 0; passed < SECOND; passed = System.nanoTime() - startNanos) {
      if (asks < rate * passed / SECOND) {
        count(System.nanoTime(), store.writeNext(timeout));
        asks++;
      } else {
        LockSupport.parkNanos(SECOND / 1_000);
      }
    }
    return asks;
  }

  private void count(long askedNanos, CompletionStage<Tally.Answer> ask) {
    ask.handleAsync(
        (answer, failure) -> {
          if (failure == null) {
            answered.increment();
            answerNanos.add(System.nanoTime() - askedNanos);
          } else {
            (failure instanceof AskRefusedException ? refused : timedOut).increment();
          }
          return failure == null;
        },
        Runnable::run);
  }

  private static long heapAfterCollection() {
    return ManagementFactory.getMemoryPoolMXBeans().stream()
        .filter(pool -> pool.getType() == MemoryType.HEAP)
        .mapToLong(Overload::usedAfterCollection)
        .sum();
  }

  /** An old generation that was never collected counts as it is. */
  private static long usedAfterCollection(MemoryPoolMXBean pool) {
    return (pool.isUsageThresholdSupported() ? pool.getUsage() : pool.getCollectionUsage())
        .getUsed();
  }

  @Override
  public void close() {
    store.close();
  }
}
