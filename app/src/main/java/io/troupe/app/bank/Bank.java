package io.troupe.app.bank;

import io.troupe.app.bank.AccountCommand.AwaitArrival;
import io.troupe.app.bank.AccountCommand.GetBalance;
import io.troupe.app.bank.AccountCommand.PayIn;
import io.troupe.app.bank.AccountCommand.PayOut;
import io.troupe.sharding.KeyReusedException;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.pattern.Patterns;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Sink;

/**
 * All accounts, wherever they live; the same at every node. What is asked fails with a {@link
 * java.util.concurrent.TimeoutException} if there is no answer; asking the same again, with the
 * same id, is harmless for as long as Troupe keeps keys. Thread-safe.
 */
public final class Bank {
  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(10);

  /** A question that a failover has lost is asked again after this time. */
  private static final Duration ARRIVAL_TIMEOUT = Duration.ofSeconds(1);

  private static final Duration ARRIVAL_PAUSE = Duration.ofMillis(20);
  private static final int ARRIVAL_REPEATS = 15;

  private final ActorSystem<?> system;
  private final ReplicatedSharding sharding;

  private Bank(ActorSystem<?> system, ReplicatedSharding sharding) {
    this.system = system;
    this.sharding = sharding;
  }

  /**
   * Starts this node's share of the accounts.
   *
   * @param node what accounts here answer when asked where they live
   */
  public static Bank start(ActorSystem<?> system, String node) {
    ReplicatedSharding sharding = ReplicatedSharding.get(system);
    sharding.init(
        Entity.of(Account.TYPE, context -> Account.create(sharding, context.getEntityId(), node)),
        Account.EFFECTS);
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
    return once(account, id, replyTo -> new PayIn(id, amount, replyTo));
  }

  /**
   * Moves money, and answers when it has arrived.
   *
   * @param id of this transfer, among all deposits and transfers of the account that pays
   */
  public CompletionStage<Receipt> transfer(String from, String id, String to, long amount) {
    return transferLater(from, id, to, amount, 0)
        .thenCompose(receipt ->
            receipt.isDone() ? arrival(from, id) : CompletableFuture.completedStage(receipt));
  }

  /** Withdraws money and answers. The money is sent to the other account after the delay. */
  public CompletionStage<Receipt> transferLater(
      String from, String id, String to, long amount, long delaySeconds) {
    return once(from, id, replyTo -> new PayOut(id, to, amount, delaySeconds, replyTo));
  }

  private CompletionStage<Receipt> once(
      String account, String id, Function<ActorRef<Receipt>, AccountCommand> command) {
    return sharding
        .entityRefOnce(Account.TYPE, account, id)
        .ask(command, ASK_TIMEOUT)
        .exceptionallyCompose(failure ->
            failure instanceof KeyReusedException
                ? CompletableFuture.completedStage(Receipt.idIsUsed(account, id))
                : CompletableFuture.failedStage(failure));
  }

  /** The question changes nothing, so it needs no key. */
  private CompletionStage<Receipt> arrival(String from, String id) {
    return Patterns.retry(
        () -> account(from).<Receipt>ask(replyTo -> new AwaitArrival(id, replyTo), ARRIVAL_TIMEOUT),
        ARRIVAL_REPEATS,
        ARRIVAL_PAUSE,
        system);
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
