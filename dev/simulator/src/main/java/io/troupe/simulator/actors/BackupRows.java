package io.troupe.simulator.actors;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.internal.proto.backup.EndedDeliveries;
import io.troupe.sharding.internal.proto.backup.SavedReceipt;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The receipts, sends, timers and calls of a {@link BackupContent}, by the rules of the format. */
final class BackupRows {
  /** The order in which {@link EndedDeliveries} names a range. An id has one timer of a name. */
  private static final Comparator<DeliveryId> ORDER =
      Comparator.comparing(DeliveryId::getPersistenceId)
          .thenComparing(DeliveryId::hasTimer)
          .thenComparingInt(it -> it.getReceiverBytes().size())
          .thenComparing(
              it -> (it.getReceiver() + it.getTimer()).getBytes(UTF_8), Arrays::compareUnsigned)
          .thenComparingLong(it -> it.hasTimer() ? 0 : it.getNumber());

  /** By the same record without its receipt. */
  private final Map<SavedReceipt, SavedReceipt> receipts = new HashMap<>();

  private final NavigableMap<DeliveryId, Delivery> deliveries = new TreeMap<>(ORDER);

  void add(SavedReceipt receipt) {
    receipts.put(receipt.toBuilder().clearReceipt().build(), receipt);
  }

  void add(Delivery delivery) {
    deliveries.put(delivery.getId(), delivery);
  }

  void remove(EndedDeliveries ended) {
    deliveries.values().removeIf(it -> isAmong(ended, it.getId()));
  }

  private static boolean isAmong(EndedDeliveries ended, DeliveryId id) {
    return id.getPersistenceId().equals(ended.getPersistenceId())
        && (!ended.hasAfter() || ORDER.compare(id, ended.getAfter()) > 0)
        && (!ended.hasTo() || ORDER.compare(id, ended.getTo()) <= 0)
        && !ended.getKeptList().contains(id.getNumber());
  }

  void erase(Predicate<String> ids) {
    receipts.keySet().removeIf(it -> ids.test(it.getPersistenceId()));
    deliveries.keySet().removeIf(it -> ids.test(it.getPersistenceId()));
  }

  /**
   * Names the rows in which a backup differs from a store.
   *
   * @param hasExpired a chain keeps such a receipt, as no increment tells of an expiry
   */
  Set<String> differences(BackupRows store, Predicate<SavedReceipt> hasExpired) {
    Set<String> different = new TreeSet<>();
    Stream.concat(receipts.keySet().stream(), store.receipts.keySet().stream())
        .filter(key ->
            store.receipts.containsKey(key)
                ? !store.receipts.get(key).equals(receipts.get(key))
                : !hasExpired.test(receipts.get(key)))
        .forEach(key -> different.add("a receipt of " + key.getPersistenceId()));
    Stream.concat(deliveries.keySet().stream(), store.deliveries.keySet().stream())
        .filter(id -> !Objects.equals(deliveries.get(id), store.deliveries.get(id)))
        .forEach(id ->
            different.add((id.hasTimer() ? "a timer of " : "a send of ") + id.getPersistenceId()));
    return different;
  }
}
