package io.troupe.app.bank;

import io.troupe.app.bank.AccountCommand.Arrived;
import io.troupe.app.bank.AccountCommand.AwaitArrival;
import io.troupe.app.bank.AccountCommand.Credit;
import io.troupe.app.bank.AccountCommand.Deposit;
import io.troupe.app.bank.AccountCommand.GetBalance;
import io.troupe.app.bank.AccountCommand.PayIn;
import io.troupe.app.bank.AccountCommand.PayOut;
import io.troupe.app.bank.AccountCommand.Release;
import io.troupe.app.bank.AccountEvent.Credited;
import io.troupe.app.bank.AccountEvent.Delivered;
import io.troupe.app.bank.AccountEvent.Deposited;
import io.troupe.app.bank.AccountEvent.PaidIn;
import io.troupe.app.bank.AccountEvent.PaidOut;
import io.troupe.app.bank.AccountEvent.Released;
import io.troupe.app.bank.Book.Entry;
import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.Outbox;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * An account, which exists from its first deposit on. The money of a transfer is withdrawn first,
 * and a durable send takes it to the other account, which confirms it with another send.
 */
final class Account extends EventSourcedBehavior<AccountCommand, AccountEvent, Book> {
  static final EntityTypeKey<AccountCommand> TYPE =
      EntityTypeKey.create(AccountCommand.class, "account");

  static final DurableEffects<AccountCommand, AccountEvent, Book> EFFECTS =
      DurableEffects.ofEvents(TYPE, AccountEvent.class, Book.class)
          .on(PaidOut.class, (book, e, out) -> sendOrSchedule(e, out))
          .on(Released.class, (book, e, out) -> send(e.id(), e.to(), e.amount(), out))
          .on(Credited.class, (book, e, out) -> out.send(TYPE, e.from(), new Arrived(e.id())));

  private static final int SNAPSHOT_EVERY = 500;
  private static final int SNAPSHOTS = 2;

  private final ActorContext<AccountCommand> context;
  private final ClusterSharding sharding;
  private final String name;
  private final String node;

  /** The clients that wait for a transfer to arrive, by its id. Only the last one is told. */
  private final Map<String, ActorRef<Receipt>> waiting = new HashMap<>();

  private Account(
      ActorContext<AccountCommand> context, ClusterSharding sharding, String name, String node) {
    super(persistenceId(name));
    this.context = context;
    this.sharding = sharding;
    this.name = name;
    this.node = node;
  }

  /**
   * Creates the account of that name.
   *
   * @param sharding where the other accounts are
   * @param node what to answer when asked where it lives
   */
  static Behavior<AccountCommand> create(ClusterSharding sharding, String name, String node) {
    return Behaviors.setup(context -> new Account(context, sharding, name, node));
  }

  static PersistenceId persistenceId(String name) {
    return PersistenceId.of(TYPE.name(), name);
  }

  private static void sendOrSchedule(PaidOut paid, Outbox<AccountCommand> out) {
    if (paid.delaySeconds() == 0) {
      send(paid.id(), paid.to(), paid.amount(), out);
    } else {
      Release release = new Release(paid.id(), paid.to(), paid.amount());
      out.schedule(paid.id(), Duration.ofSeconds(paid.delaySeconds()), release);
    }
  }

  private static void send(String id, String to, long amount, Outbox<AccountCommand> out) {
    out.send(TYPE, to, new Credit(out.entityId(), id, amount));
  }

  @Override
  public Book emptyState() {
    return new Book();
  }

  @Override
  public CommandHandler<AccountCommand, AccountEvent, Book> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(PayIn.class, this::onPayIn)
        .onCommand(PayOut.class, this::onPayOut)
        .onCommand(
            Release.class, it -> Effect().persist(new Released(it.id(), it.to(), it.amount())))
        .onCommand(
            Credit.class, it -> Effect().persist(new Credited(it.from(), it.id(), it.amount())))
        .onCommand(Arrived.class, this::onArrived)
        .onCommand(AwaitArrival.class, this::onAwaitArrival)
        .onCommand(GetBalance.class, this::onGetBalance)
        .onCommand(Deposit.class, this::onOldDeposit)
        .build();
  }

  private Effect<AccountEvent, Book> onPayIn(Book book, PayIn pay) {
    Optional<Receipt> earlier = earlierReceipt(book, pay.id(), new Entry("", pay.amount()));
    if (earlier.isPresent()) {
      return Effect().reply(pay.replyTo(), earlier.get());
    }
    return Effect()
        .persist(new PaidIn(pay.id(), pay.amount()))
        .thenReply(pay.replyTo(), after -> Receipt.DONE);
  }

  private Effect<AccountEvent, Book> onPayOut(Book book, PayOut pay) {
    Optional<Receipt> earlier = earlierReceipt(book, pay.id(), new Entry(pay.to(), pay.amount()));
    if (earlier.isPresent()) {
      return Effect().reply(pay.replyTo(), earlier.get());
    } else if (book.balance() < pay.amount()) {
      return Effect().reply(pay.replyTo(), new Receipt(name + " has only " + book.balance() + "."));
    }
    return Effect()
        .persist(new PaidOut(pay.id(), pay.to(), pay.amount(), pay.delaySeconds()))
        .thenReply(pay.replyTo(), after -> Receipt.DONE);
  }

  /**
   * Troupe answers the repeats of a key. An id has no key if an earlier release has taken it, or if
   * its transfer is underway for longer than keys last.
   */
  private Optional<Receipt> earlierReceipt(Book book, String id, Entry asked) {
    return book.oldEntry(id)
        .or(() -> Optional.ofNullable(book.underway().get(id)))
        .map(known -> known.equals(asked) ? Receipt.DONE : Receipt.idIsUsed(name, id));
  }

  private Effect<AccountEvent, Book> onOldDeposit(Book book, Deposit deposit) {
    Optional<Receipt> earlier = earlierReceipt(book, deposit.id(), new Entry("", deposit.amount()));
    if (earlier.isPresent()) {
      return Effect().reply(deposit.replyTo(), earlier.get());
    }
    return Effect()
        .persist(new Deposited(deposit.id(), deposit.amount()))
        .thenReply(deposit.replyTo(), after -> Receipt.DONE);
  }

  private Effect<AccountEvent, Book> onAwaitArrival(Book book, AwaitArrival await) {
    if (!book.underway().containsKey(await.id())) {
      return Effect().reply(await.replyTo(), Receipt.DONE);
    }
    waiting.put(await.id(), await.replyTo());
    return Effect().none();
  }

  private Effect<AccountEvent, Book> onArrived(Arrived arrived) {
    return Effect()
        .persist(new Delivered(arrived.id()))
        .thenRun(() ->
            Optional.ofNullable(waiting.remove(arrived.id()))
                .ifPresent(client -> client.tell(Receipt.DONE)));
  }

  private Effect<AccountEvent, Book> onGetBalance(Book book, GetBalance get) {
    long underway = book.underway().values().stream().mapToLong(Entry::amount).sum();
    return Effect().reply(get.replyTo(), new AccountBalance(name, book.balance(), underway, node));
  }

  @Override
  public EventHandler<Book, AccountEvent> eventHandler() {
    return Book::with;
  }

  @Override
  public SignalHandler<Book> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(
            RecoveryCompleted.instance(),
            book -> OldTransfers.finish(context, sharding, name, book))
        .build();
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(SNAPSHOT_EVERY, SNAPSHOTS);
  }
}
