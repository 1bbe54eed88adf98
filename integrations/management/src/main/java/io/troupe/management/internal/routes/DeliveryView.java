package io.troupe.management.internal.routes;

import io.troupe.sharding.spi.StoredDelivery;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@link StoredDelivery}, with null for what that leaves empty.
 *
 * @param number a text: with many shards it exceeds 2^53, and JavaScript would round it
 */
record DeliveryView(
    String persistenceId,
    String number,
    @Nullable String receiver,
    @Nullable String timer,
    @Nullable String call,
    @Nullable String key,
    String due,
    int failures,
    @Nullable String nextAttempt,
    @Nullable String lastFailure,
    PayloadView payload) {

  /** Runs the application's serializers. */
  static List<DeliveryView> of(List<StoredDelivery> deliveries, PayloadViews payloads) {
    return deliveries.stream().map(it -> of(it, payloads)).toList();
  }

  private static DeliveryView of(StoredDelivery it, PayloadViews payloads) {
    return new DeliveryView(
        it.persistenceId(),
        Long.toString(it.number()),
        it.receiver().orElse(null),
        it.timer().orElse(null),
        it.call().orElse(null),
        it.key().orElse(null),
        it.due().toString(),
        it.failures(),
        it.nextAttempt().map(Instant::toString).orElse(null),
        it.lastFailure().orElse(null),
        payloads.item(it.command()));
  }
}
