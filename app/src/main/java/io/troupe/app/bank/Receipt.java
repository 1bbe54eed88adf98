package io.troupe.app.bank;

/**
 * The answer to a deposit or a transfer.
 *
 * @param refusal why nothing was done; empty if it is done
 */
public record Receipt(String refusal) implements CborSerializable {
  static final Receipt DONE = new Receipt("");

  static Receipt idIsUsed(String account, String id) {
    return new Receipt(
        account
            + " has used the id "
            + id
            + " for something else. Look at its history before you repeat this under another id.");
  }

  public boolean isDone() {
    return refusal.isEmpty();
  }
}
