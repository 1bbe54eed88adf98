package io.troupe.app.bank;

import io.troupe.app.bank.AccountCommand.Deposit;
import io.troupe.app.bank.AccountCommand.GetBalance;
import io.troupe.app.bank.AccountCommand.Transfer;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Sink;

/**
 * All accounts, wherever they live; the same at every node. What is asked fails with a {@link
 * java.util.concurrent.TimeoutException} if there is no answer; asking the same again, with the
 * same id, is harmless. Thread-safe.
 */
public final class Bank {
  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(10);

  private final ActorSystem<?> system;
  private final ClusterSharding sharding;

  private Bank(ActorSystem<?> system, ClusterSharding sharding) {
    this.system = system;
    this.sharding = sharding;
  }

  /**
   * Starts this node's share of the accounts.
   *
   * @param node what accounts here answer when asked where they live
   */
  public static Bank start(ActorSystem<?> system, String node) {
    ClusterSharding sharding = ReplicatedSharding.get(system);
    sharding.init(
        Entity.of(Account.TYPE, context -> Account.create(sharding, context.getEntityId(), node)));
    return new Bank(system, sharding);
  }

  /** Returns the balance after everything that was acknowledged before. */
  public CompletionStage<AccountBalance> balance(String account) {
    return account(account).ask(GetBalance::new, ASK_TIMEOUT);
  }

  /**
   * Puts money into an account.
   *
   * @param id of this deposit, among all deposits and transfers of the account
   */
  public CompletionStage<Receipt> deposit(String account, String id, long amount) {
    return account(account).ask(replyTo -> new Deposit(id, amount, replyTo), ASK_TIMEOUT);
  }

  /**
   * Moves money, and answers when it has arrived.
   *
   * @param id of this transfer, among all deposits and transfers of the account that pays
   */
  public CompletionStage<Receipt> transfer(String from, String id, String to, long amount) {
    return account(from).ask(replyTo -> new Transfer(id, to, amount, replyTo), ASK_TIMEOUT);
  }

  /** Returns all that ever happened to an account, oldest first, from the replicated journal. */
  public CompletionStage<List<AccountEvent>> history(String account) {
    return PersistenceQuery.get(system)
        .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER)
        .currentEventsByPersistenceId(Account.persistenceId(account).id(), 0, Long.MAX_VALUE)
        .map(envelope -> (AccountEvent) envelope.event())
        .runWith(Sink.seq(), system);
  }

  private EntityRef<AccountCommand> account(String name) {
    return sharding.entityRefFor(Account.TYPE, name);
  }
}
