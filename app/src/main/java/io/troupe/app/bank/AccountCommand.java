package io.troupe.app.bank;

import org.apache.pekko.actor.typed.ActorRef;

/** The commands of an account. */
sealed interface AccountCommand extends CborSerializable {

  /** Money comes in. The id is the key of the ask. */
  record PayIn(String id, long amount, ActorRef<Receipt> replyTo) implements AccountCommand {}

  /** Money leaves for another account. The id is the key of the ask. */
  record PayOut(String id, String to, long amount, long delaySeconds, ActorRef<Receipt> replyTo)
      implements AccountCommand {}

  /** Answered when the money of a transfer is not underway any more. */
  record AwaitArrival(String id, ActorRef<Receipt> replyTo) implements AccountCommand {}

  record GetBalance(ActorRef<AccountBalance> replyTo) implements AccountCommand {}

  /** From a timer: the delay of a transfer is over. */
  record Release(String id, String to, long amount) implements AccountCommand {}

  /** From the account that pays: here is the money. */
  record Credit(String from, String id, long amount) implements AccountCommand {}

  /** From the account that is paid: it has the money. */
  record Arrived(String id) implements AccountCommand {}

  /** The money of one of the {@link OldTransfers}. It may come any number of times. */
  record Deposit(String id, long amount, ActorRef<Receipt> replyTo) implements AccountCommand {}
}
