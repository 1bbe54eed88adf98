package io.troupe.bench.once;

import io.troupe.bench.driver.Pairs;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.bench.once.Wallets.Kind;
import io.troupe.testkit.multijvm.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;

/** Measures sends to a receiver that stashes, and what a receiver's backlog costs the others. */
final class BusyReceivers {
  private static final int COMMANDS = 1_000;
  private static final int REST_MILLIS = 5;
  private static final Duration PROBING = Duration.ofSeconds(10);

  private final Wallets wallets;
  private int senders;
  private int receivers;

  BusyReceivers(Wallets wallets) {
    this.wallets = wallets;
  }

  /** The receiver stashes for a moment after each command, and then unstashes all. */
  void compareStashing(int rounds) {
    Pairs seconds =
        new Pairs(
            rounds,
            () -> secondsOf(this::tellAll),
            () -> secondsOf(receiver -> feed(receiver, COMMANDS, REST_MILLIS)));
    Sample ratios = new Sample(seconds.map((plain, sends) -> sends / plain));
    new Table()
        .column("commands to a receiver that stashes", "%,d")
        .column("s as plain messages", "%.1f")
        .column("s as sends", "%.1f")
        .column("ratio", "%.2f")
        .column("range")
        .print(
            COMMANDS,
            seconds.meanWithout(),
            seconds.meanWith(),
            ratios.median(),
            ratios.range("%.2f to %.2f", 0, 100));
    System.out.println();
  }

  private void tellAll(int receiver) {
    for (int i = 0; i < COMMANDS; i++) {
      wallets.wallet("total-", receiver).tell(new Wallet.Take(REST_MILLIS));
    }
  }

  private double secondsOf(IntConsumer load) {
    long all = wallets.takes() + COMMANDS;
    long began = System.nanoTime();
    load.accept(++receivers);
    await("the receiver has all commands", () -> wallets.takes() >= all);
    return (System.nanoTime() - began) / 1e9;
  }

  /** Has so many new entities send one command each. */
  private void feed(int receiver, int count, int restMillis) {
    int first = senders;
    senders += count;
    wallets.forEach(
        count,
        number ->
            wallets
                .wallet("sender-", first + number)
                .<Wallet.Reply>ask(
                    replyTo -> new Wallet.Feed("total-" + receiver, restMillis, replyTo),
                    Wallets.TIMEOUT));
  }

  /**
   * Prints how long the timers of 0 ms and the sends of other entities take, from the ask that
   * makes them until their event is stored. The backlog grows to each size in turn, and is left
   * waiting.
   */
  void compareBacklogs(List<Integer> sizes) {
    Table table =
        new Table()
            .column("backlog of one receiver", "%,d")
            .column("backlog at the end", "%,d")
            .column("other timers and sends", "%,d")
            .column("p50 ms", "%,.0f")
            .column("p99 ms", "%,.0f")
            .column("max ms", "%,.0f");
    int receiver = ++receivers;
    long offset = wallets.takes() - senders;
    LongSupplier backlog = () -> senders + offset - wallets.takes();
    for (int size : sizes) {
      while (backlog.getAsLong() < size) {
        feed(receiver, (int) (size - backlog.getAsLong()) + COMMANDS, 0);
      }
      long before = backlog.getAsLong();
      Histogram took = probe();
      table.print(
          before,
          backlog.getAsLong(),
          took.getTotalCount(),
          took.getValueAtPercentile(50) / 1e6,
          took.getValueAtPercentile(99) / 1e6,
          took.getMaxValue() / 1e6);
    }
    System.out.println();
  }

  private Histogram probe() {
    Histogram took = new Histogram(3);
    long end = System.nanoTime() + PROBING.toNanos();
    for (int number = 0; System.nanoTime() - end < 0; number++) {
      long began = System.nanoTime();
      if (number % 2 == 0) {
        wallets.request(Kind.TRANSFER, number % wallets.callers()).toCompletableFuture().join();
      } else {
        long rings = wallets.rings();
        wallets
            .wallet("probe-", number)
            .<Wallet.Reply>ask(
                replyTo -> new Wallet.Schedule(1, System.currentTimeMillis(), replyTo),
                Wallets.TIMEOUT)
            .toCompletableFuture()
            .join();
        await("a timer has fired", () -> wallets.rings() > rings);
      }
      took.recordValue(System.nanoTime() - began);
    }
    return took;
  }

  private static void await(String what, BooleanSupplier isReached) {
    Waiting.until(
        what, Wallets.TIMEOUT, () -> Optional.of(what).filter(it -> isReached.getAsBoolean()));
  }
}
