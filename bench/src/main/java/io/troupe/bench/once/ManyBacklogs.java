package io.troupe.bench.once;

import io.troupe.bench.driver.Table;
import io.troupe.bench.once.Wallets.Kind;
import io.troupe.testkit.multijvm.Waiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.HdrHistogram.Histogram;

/** Measures what the backlogs of many receivers cost the sends between other entities. */
final class ManyBacklogs {
  private static final int SENDS_IN_WRITE = 1_000;
  private static final int WRITES_AT_ONCE = 4;
  private static final long PROBE_NANOS = TimeUnit.MILLISECONDS.toNanos(25);
  private static final Duration DRAINING = Duration.ofMinutes(30);

  /** Each of the senders sends one command to each of the receivers. */
  record Load(int senders, int receivers) {
    /** Reads a text such as 120x500. */
    static Optional<Load> parse(String text) {
      return Optional.of(text)
          .filter(it -> it.matches("[1-9][0-9]{0,3}x[1-9][0-9]{0,5}"))
          .map(it -> it.split("x", 2))
          .map(parts -> new Load(Integer.parseInt(parts[0]), Integer.parseInt(parts[1])));
    }

    long sends() {
      return (long) senders * receivers;
    }
  }

  private final Wallets wallets;
  private final Table table =
      new Table()
          .column("sends", "%,d")
          .column("receivers", "%,d")
          .column("measured while the sends")
          .column("s", "%.0f")
          .column("backlog at the end", "%,d")
          .column("other sends", "%,d")
          .column("p50 ms", "%,.0f")
          .column("p99 ms", "%,.0f")
          .column("max ms", "%,.0f");

  /** The count of the receivers' events when nothing waits. */
  private long allTaken;

  ManyBacklogs(Wallets wallets) {
    this.wallets = wallets;
    this.allTaken = wallets.takes();
  }

  /**
   * Each backlog drains before the next is made. The last is left waiting.
   *
   * @param handsOver whether all shards change their leaders after a quarter of the seconds
   */
  void compare(List<Load> loads, double seconds, boolean handsOver) {
    for (int i = 0; i < loads.size(); i++) {
      Waiting.until(
          "the backlog has drained",
          DRAINING,
          () -> Optional.of(true).filter(it -> wallets.takes() >= allTaken));
      Load load = loads.get(i);
      String name = "many" + i;
      allTaken += load.sends();
      CompletableFuture<Void> written = CompletableFuture.runAsync(() -> write(load, name));
      probe(load, "are written", written::isDone);
      written.join();
      CompletableFuture<Void> handedOver =
          handsOver
              ? CompletableFuture.runAsync(
                  wallets::handOver,
                  CompletableFuture.delayedExecutor((long) (seconds * 250), TimeUnit.MILLISECONDS))
              : CompletableFuture.completedFuture(null);
      long end = System.nanoTime() + (long) (seconds * 1e9);
      probe(load, "wait", () -> System.nanoTime() - end >= 0 || wallets.takes() >= allTaken);
      handedOver.join();
    }
    System.out.println();
  }

  private void write(Load load, String name) {
    int writesOfSender = (load.receivers() + SENDS_IN_WRITE - 1) / SENDS_IN_WRITE;
    wallets.forEach(
        load.senders() * writesOfSender,
        WRITES_AT_ONCE,
        write -> {
          int first = write / load.senders() * SENDS_IN_WRITE;
          Wallet.Spread spread =
              new Wallet.Spread(
                  name + "-to-", first, Math.min(SENDS_IN_WRITE, load.receivers() - first));
          return wallets
              .wallet(name + "-from-", write % load.senders())
              .<Wallet.Reply>ask(replyTo -> new Wallet.FeedMany(spread, replyTo), Wallets.TIMEOUT);
        });
  }

  /**
   * Transfers begin at a fixed rate, and count from the time at which they were to begin. One that
   * fails counts with the whole timeout.
   */
  private void probe(Load load, String during, BooleanSupplier isOver) {
    List<CompletableFuture<Long>> transfers = new ArrayList<>();
    long began = System.nanoTime();
    do {
      int number = transfers.size();
      long due = began + number * PROBE_NANOS;
      while (due - System.nanoTime() > 0) {
        LockSupport.parkNanos(due - System.nanoTime());
      }
      if (number >= wallets.callers()) {
        transfers.get(number - wallets.callers()).join(); // a caller has one request under way
      }
      transfers.add(
          wallets
              .request(Kind.TRANSFER, number % wallets.callers())
              .handle((credited, failure) ->
                  failure == null ? System.nanoTime() - due : Wallets.TIMEOUT.toNanos())
              .toCompletableFuture());
    } while (!isOver.getAsBoolean());
    double seconds = (System.nanoTime() - began) / 1e9;
    long backlog = allTaken - wallets.takes();
    Histogram took = new Histogram(3);
    transfers.forEach(transfer -> took.recordValue(transfer.join()));
    table.print(
        load.sends(),
        load.receivers(),
        during,
        seconds,
        backlog,
        took.getTotalCount(),
        took.getValueAtPercentile(50) / 1e6,
        took.getValueAtPercentile(99) / 1e6,
        took.getMaxValue() / 1e6);
  }
}
