package io.troupe.simulator.actors.evidence;

import io.troupe.sharding.internal.proto.backup.SavedReceipt;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.rows.TimerChange;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * G7: a receipt, a send or a timer gets its whole time, and ends only for a reason that is true.
 */
final class RowLifetimes {
  /** The manual's least time of any receipt. */
  private static final Duration LEAST_RETENTION = Duration.ofMinutes(10);

  private final Clocks clocks;
  private final LongSupplier latestTimeOfDay;
  private final Duration keyRetention;
  private final Findings findings;
  private final Map<SavedReceipt, Clocks.Moment> receipts = new HashMap<>();
  private final Set<SavedReceipt> expired = new HashSet<>();

  /** By their numbers, as are the next ones. */
  private final Set<Long> waitingSends = new HashSet<>();

  private final Set<Long> handledSends = new HashSet<>();

  RowLifetimes(
      Clocks clocks, LongSupplier latestTimeOfDay, Duration keyRetention, Findings findings) {
    this.clocks = clocks;
    this.latestTimeOfDay = latestTimeOfDay;
    this.keyRetention = keyRetention;
    this.findings = findings;
  }

  void committed(Commit commit) {
    for (Change change : commit.changesOf('R')) {
      change
          .before(Receipt.parser())
          .ifPresent(it -> receiptEnded(ShardState.receiptOf(change.key(), it), commit));
      change
          .after(Receipt.parser())
          .ifPresent(it -> receiptStored(ShardState.receiptOf(change.key(), it), commit.rows()));
    }
    for (Change change : commit.changesOf('W')) {
      long number = change.after(Delivery.parser()).map(this::deliveryStored).orElse(0L);
      change
          .before(Delivery.parser())
          .filter(it -> it.getId().getNumber() != number)
          .ifPresent(it -> deliveryEnded(it, commit));
    }
  }

  boolean hasExpired(SavedReceipt receipt) {
    return expired.contains(receipt);
  }

  private void receiptStored(SavedReceipt saved, Rows rows) {
    receipts.put(saved, clocks.now());
    if (saved.getKey().hasSend()) {
      handledSends.add(saved.getKey().getSend().getNumber());
    }
    Duration promised = saved.getKey().hasGiven() ? keyRetention : LEAST_RETENTION;
    Duration kept = Duration.ofMillis(saved.getReceipt().getExpires() - rows.getTime());
    findings.require(
        !rows.hasKey() || kept.equals(promised),
        "G7",
        "a receipt of %s is to last for %s instead of %s",
        saved.getPersistenceId(),
        kept,
        promised);
  }

  private void receiptEnded(SavedReceipt saved, Commit commit) {
    Clocks.Moment stored = receipts.remove(saved);
    if (stored == null || commit.isOfOperator()) {
      return;
    }
    expired.add(saved);
    long earlyMillis = saved.getReceipt().getExpires() - latestTimeOfDay.getAsLong();
    boolean isNeeded = waitingSends.contains(saved.getKey().getSend().getNumber());
    findings.require(
        earlyMillis <= 0 && stored.age().compareTo(LEAST_RETENTION) >= 0 && !isNeeded,
        "G7",
        "%s ends a receipt of %s at the age of %s, %d ms after its time%s",
        commit,
        saved.getPersistenceId(),
        stored.age(),
        -earlyMillis,
        isNeeded ? ", while its send waits" : "");
  }

  private long deliveryStored(Delivery delivery) {
    if (delivery.getId().hasReceiver()) {
      waitingSends.add(delivery.getId().getNumber());
    }
    return delivery.getId().getNumber();
  }

  private void deliveryEnded(Delivery delivery, Commit commit) {
    waitingSends.remove(delivery.getId().getNumber());
    findings.require(
        commit.isOfOperator() || mayEnd(delivery, commit),
        "G7",
        "%s ends a %s of %s that is due at %d, at %d, which has not taken effect",
        commit,
        delivery.getId().hasReceiver() ? "send" : "timer",
        delivery.getId().getPersistenceId(),
        delivery.getDue(),
        latestTimeOfDay.getAsLong());
  }

  private boolean mayEnd(Delivery delivery, Commit commit) {
    Rows rows = commit.rows();
    if (delivery.getId().hasReceiver()) {
      return handledSends.contains(delivery.getId().getNumber());
    } else if (rows.getKey().getTimer().getNumber() == delivery.getId().getNumber()) {
      return delivery.getDue() <= latestTimeOfDay.getAsLong();
    } else if (commit.command().hasEndAttempts()) {
      return delivery.hasCall() && !delivery.getCall().getAwaitsOutcome();
    }
    return commit.command().hasPart() // the rows of a write in pieces do not show
        || rows.getTimersList().stream()
            .filter(it -> it.getGivesUp().isEmpty())
            .map(TimerChange::getName)
            .anyMatch(delivery.getId().getTimer()::equals);
  }
}
