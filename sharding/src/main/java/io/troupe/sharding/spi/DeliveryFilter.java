package io.troupe.sharding.spi;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Chooses outbox messages, timers and calls for {@link StuckDeliveries}. Each must meet all
 * conditions that are present. The entity that has a timer or a call counts as its sender and as
 * its receiver.
 *
 * @param type the name of the receiver's type
 * @param receiver a persistence id, which is {@code TYPE|id}
 * @param sender a persistence id
 * @param cause a part of the text of the last failure, in the same case
 * @param call the name of a kind of call
 */
public record DeliveryFilter(
    Optional<String> type,
    Optional<String> receiver,
    Optional<String> sender,
    Optional<Kind> kind,
    Optional<String> cause,
    Optional<String> call) {
  /** The name of a kind of call. */
  public static final Pattern KIND_OF_CALL = Pattern.compile("[A-Za-z0-9._-]{1,64}");

  /** Has no condition. */
  public static final DeliveryFilter ALL =
      new DeliveryFilter(
          Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

  /** The kinds of delivery. */
  public enum Kind {
    SEND,
    TIMER,
    CALL
  }

  /**
   * Checks the conditions.
   *
   * @throws IllegalArgumentException if a text is empty, or does not have the form of its condition
   */
  public DeliveryFilter {
    if (type.filter(it -> it.isEmpty() || it.contains("|")).isPresent()) {
      throw new IllegalArgumentException("give the name of a type, without | and an id");
    } else if (receiver.filter(it -> it.indexOf('|') < 1).isPresent()
        || sender.filter(it -> it.indexOf('|') < 1).isPresent()) {
      throw new IllegalArgumentException("give a receiver or a sender as TYPE|ID");
    } else if (cause.filter(String::isEmpty).isPresent()) {
      throw new IllegalArgumentException("the cause is empty: give a part of the last failure");
    } else if (call.filter(KIND_OF_CALL.asMatchPredicate().negate()).isPresent()) {
      throw new IllegalArgumentException("give the name of a DurableCall as the kind of call");
    }
  }

  /** Has no condition on the kind of call. */
  public DeliveryFilter(
      Optional<String> type,
      Optional<String> receiver,
      Optional<String> sender,
      Optional<Kind> kind,
      Optional<String> cause) {
    this(type, receiver, sender, kind, cause, Optional.empty());
  }
}
