package io.troupe.compatibility.deployment;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.compatibility.deployment.TillReleases.Client;
import io.troupe.testkit.multijvm.Waiting;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * Pays and repeats payments at a steady rate, mostly to one wallet, and knows what must be stored.
 */
final class Customers implements AutoCloseable {
  private static final int WALLETS = 30;
  private static final long MILLIS_BETWEEN_ASKS = 60;

  private record Payment(String key, String from, String to, long cents) {}

  private final Client till;
  private final Random random;
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final List<Payment> payments = new ArrayList<>();
  private final List<CompletionStage<?>> asks = new ArrayList<>();
  private final Map<Payment, Long> firstReplies = new ConcurrentHashMap<>();
  private final List<String> faults = new CopyOnWriteArrayList<>();
  private final ScheduledFuture<?> load;
  private long audits;

  Customers(Client till) {
    long seed = Long.getLong("seed", 1);
    System.out.println("-Dseed=" + seed);
    this.till = till;
    this.random = new Random(seed);
    this.load =
        thread.scheduleWithFixedDelay(this::ask, 0, MILLIS_BETWEEN_ASKS, TimeUnit.MILLISECONDS);
  }

  private synchronized void ask() {
    boolean isRepeat = !payments.isEmpty() && random.nextInt(3) == 0;
    if (!isRepeat) {
      String to = random.nextBoolean() ? "shop" : anyWallet();
      payments.add(
          new Payment("order-" + payments.size(), anyWallet(), to, random.nextInt(1, 100)));
    }
    Payment payment =
        payments.get(isRepeat ? random.nextInt(payments.size()) : payments.size() - 1);
    asks.add(
        till.pay(payment.key(), payment.from(), payment.to(), payment.cents())
            .thenAccept(reply ->
                assertThat(firstReplies.computeIfAbsent(payment, it -> reply)).isEqualTo(reply))
            .exceptionally(failure -> {
              faults.add(Instant.now() + " " + payment + ": " + failure);
              return null;
            }));
  }

  private String anyWallet() {
    return "wallet-" + random.nextInt(WALLETS);
  }

  /**
   * Waits for further payments, and then holds the load until all that is stored is checked.
   *
   * @param unit the key that the present release gives the rows of its view
   */
  void audit(String unit, int unitsInCent) {
    int before = firstReplies.size();
    Waiting.until("further payments", () -> load.isDone() || firstReplies.size() > before + 30);
    assertThat(load.isDone()).as("the load has ended: %s", load).isFalse();
    synchronized (this) {
      asks.forEach(Waiting::get);
      assertThat(faults).isEmpty();
      Map<String, Long> balances = new TreeMap<>();
      for (Payment payment : payments) {
        balances.merge(payment.from(), -payment.cents(), Long::sum);
        balances.merge(payment.to(), payment.cents(), Long::sum);
      }
      List<String> rows =
          balances.keySet().stream()
              .map(id -> unit + " " + id + " " + unitsInCent * balances.get(id))
              .toList();
      long turnover = payments.stream().mapToLong(Payment::cents).sum();
      untilAsserted(() -> assertThat(get(till.rows())).isEqualTo(rows));
      untilAsserted(() -> assertThat(get(till.balance("Total", "turnover"))).isEqualTo(turnover));
      balances.forEach((id, cents) -> assertThat(get(till.balance("Wallet", id))).isEqualTo(cents));
      assertThat(get(till.visitClerk())).isEqualTo(++audits);
      System.out.println(asks.size() + " asks for " + payments.size() + " payments are exact");
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
