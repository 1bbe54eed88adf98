package io.troupe.sharding;

/**
 * Names an outbox message or a timer, as {@code troupe deliveries} does.
 *
 * @param persistenceId of the sender, or of the entity that has the timer
 * @param number no other outbox message or timer of the store has it
 */
public record DeliveryName(String persistenceId, long number) {

  /**
   * Checks the parts.
   *
   * @throws IllegalArgumentException if the id is empty, or the number is below 1
   */
  public DeliveryName {
    if (persistenceId.isEmpty() || number < 1) {
      throw new IllegalArgumentException(
          "name an outbox message or a timer as the list does: by a persistence id and a number"
              + " above 0");
    }
  }
}
