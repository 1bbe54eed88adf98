package io.troupe.app.bank;

import io.troupe.app.bank.AccountCommand.Arrived;
import io.troupe.app.bank.AccountCommand.Deposit;
import io.troupe.app.bank.Book.Entry;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;

/**
 * Finishes the transfers that an earlier release has left underway. They have no durable send, and
 * the other account may have the money already, or run on a node that is not upgraded yet. So the
 * money is offered as that release did, until the other account confirms it.
 */
final class OldTransfers {
  private static final Duration OFFER_AGAIN = Duration.ofMillis(500);

  private OldTransfers() {}

  /** Starts a child of a recovered account for each such transfer. */
  static void finish(
      ActorContext<AccountCommand> account, ClusterSharding sharding, String name, Book book) {
    for (String id : book.underway().keySet()) {
      book.oldEntry(id).ifPresent(entry -> offer(account, sharding, name, id, entry));
    }
  }

  private static void offer(
      ActorContext<AccountCommand> account,
      ClusterSharding sharding,
      String name,
      String id,
      Entry entry) {
    ActorRef<AccountCommand> payer = account.getSelf();
    account.spawnAnonymous(
        Behaviors.<Object>setup(context -> {
          context.setReceiveTimeout(OFFER_AGAIN, "again");
          context.getSelf().tell("first");
          Deposit deposit =
              new Deposit(name + "/" + id, entry.amount(), context.getSelf().narrow());
          return Behaviors.receiveMessage(message -> {
            if (message instanceof Receipt) {
              payer.tell(new Arrived(id));
              return Behaviors.stopped();
            }
            sharding.entityRefFor(Account.TYPE, entry.to()).tell(deposit);
            return Behaviors.same();
          });
        }));
  }
}
