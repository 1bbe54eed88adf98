package io.troupe.sharding.spi;

import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.DeliveryId;
import io.troupe.sharding.internal.shard.machine.rows.DuePlace;
import io.troupe.sharding.spi.EntityReader.Stored;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An outbox message or a timer that waits. A call is a timer, whose name is its key unless it was
 * given one.
 *
 * @param persistenceId of the sender, or of the entity that has the timer
 * @param number no other outbox message or timer of the store has it
 * @param receiver the persistence id to which an outbox message goes; empty for a timer
 * @param timer the name of a timer; empty for an outbox message
 * @param due the time of an outbox message's write, or the time for which a timer is set
 * @param failures the number of attempts that have failed. An outbox message is not attempted while
 *     an earlier one of its sender to its receiver waits
 * @param nextAttempt empty unless an attempt has failed, as {@code lastFailure} is
 * @param command with this number, and {@code due} as its timestamp. Of a call: its request, or the
 *     command of its outcome
 * @param call the name of a call's kind; empty for an outbox message, and for any other timer
 * @param key of a call; else empty
 */
public record StoredDelivery(
    String persistenceId,
    long number,
    Optional<String> receiver,
    Optional<String> timer,
    Instant due,
    int failures,
    Optional<Instant> nextAttempt,
    Optional<String> lastFailure,
    Stored command,
    Optional<String> call,
    Optional<String> key) {

  static StoredDelivery of(Delivery delivery, PayloadCodec codec) {
    DeliveryId id = delivery.getId();
    Optional<Delivery> failed = Optional.of(delivery).filter(it -> it.getFailures() > 0);
    return new StoredDelivery(
        id.getPersistenceId(),
        id.getNumber(),
        id.hasReceiver() ? Optional.of(id.getReceiver()) : Optional.empty(),
        id.hasTimer() ? Optional.of(id.getTimer()) : Optional.empty(),
        Instant.ofEpochMilli(delivery.getDue()),
        delivery.getFailures(),
        failed.map(it -> Instant.ofEpochMilli(DuePlace.of(it).time())),
        failed.map(Delivery::getLastFailure),
        EntityReader.stored(
            id.getNumber(), delivery.getDue(), List.of(), delivery.getCommand(), codec),
        delivery.hasCall() ? Optional.of(delivery.getCall().getKind()) : Optional.empty(),
        delivery.hasCall() ? Optional.of(delivery.getCall().getKey()) : Optional.empty());
  }
}
