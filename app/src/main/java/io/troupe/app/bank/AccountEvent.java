package io.troupe.app.bank;

/** The events of an account. Ids are those of the commands. */
public sealed interface AccountEvent extends CborSerializable {
  String id();

  record PaidIn(String id, long amount) implements AccountEvent {}

  /** The money has left this account. It is sent at once, or after the delay. */
  record PaidOut(String id, String to, long amount, long delaySeconds) implements AccountEvent {}

  /** The delay of an earlier {@link PaidOut} is over. */
  record Released(String id, String to, long amount) implements AccountEvent {}

  /** The money of another account's transfer has come. */
  record Credited(String from, String id, long amount) implements AccountEvent {}

  /** The money of a transfer has reached the other account. */
  record Delivered(String id) implements AccountEvent {}

  /** As earlier releases stored {@link PaidIn} and {@link Credited}. The id is not a key. */
  record Deposited(String id, long amount) implements AccountEvent {}

  /** As earlier releases stored {@link PaidOut}. The id is not a key, and there is no send. */
  record Withdrawn(String id, String to, long amount) implements AccountEvent {}
}
