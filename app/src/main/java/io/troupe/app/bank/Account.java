package io.troupe.app.bank;

import io.troupe.app.bank.AccountCommand.Arrived;
import io.troupe.app.bank.AccountCommand.Deposit;
import io.troupe.app.bank.AccountCommand.GetBalance;
import io.troupe.app.bank.AccountCommand.Transfer;
import io.troupe.app.bank.AccountCommand.Unanswered;
import io.troupe.app.bank.AccountEvent.Delivered;
import io.troupe.app.bank.AccountEvent.Deposited;
import io.troupe.app.bank.AccountEvent.Withdrawn;
import io.troupe.app.bank.Book.Entry;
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
 * An account, which exists from its first deposit on. It is responsible for the transfers that
 * leave it: the money is withdrawn first, and then offered to the other account until that confirms
 * it, also after a restart. The other account takes each transfer once.
 */
final class Account extends EventSourcedBehavior<AccountCommand, AccountEvent, Book> {
  static final EntityTypeKey<AccountCommand> TYPE =
      EntityTypeKey.create(AccountCommand.class, "account");

  private static final Duration OFFER_AGAIN = Duration.ofMillis(500);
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

  @Override
  public Book emptyState() {
    return new Book();
  }

  @Override
  public CommandHandler<AccountCommand, AccountEvent, Book> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Deposit.class, this::onDeposit)
        .onCommand(Transfer.class, this::onTransfer)
        .onCommand(GetBalance.class, this::onGetBalance)
        .onCommand(Arrived.class, this::onArrived)
        .onCommand(Unanswered.class, this::onUnanswered)
        .build();
  }

  private Effect<AccountEvent, Book> onDeposit(Book book, Deposit deposit) {
    Optional<Entry> known = book.entry(deposit.id());
    if (known.isEmpty()) {
      return Effect()
          .persist(new Deposited(deposit.id(), deposit.amount()))
          .thenReply(deposit.replyTo(), after -> Receipt.DONE);
    }
    boolean isSame = known.get().equals(new Entry("", deposit.amount()));
    return Effect().reply(deposit.replyTo(), isSame ? Receipt.DONE : used(deposit.id()));
  }

  private Effect<AccountEvent, Book> onTransfer(Book book, Transfer transfer) {
    Entry entry = new Entry(transfer.to(), transfer.amount());
    Optional<Entry> known = book.entry(transfer.id());
    if (known.isEmpty() && book.balance() < transfer.amount()) {
      return Effect()
          .reply(transfer.replyTo(), new Receipt(name + " has only " + book.balance() + "."));
    } else if (known.isEmpty()) {
      waiting.put(transfer.id(), transfer.replyTo());
      return Effect()
          .persist(new Withdrawn(transfer.id(), transfer.to(), transfer.amount()))
          .thenRun(() -> offer(transfer.id(), entry));
    } else if (!known.get().equals(entry)) {
      return Effect().reply(transfer.replyTo(), used(transfer.id()));
    } else if (book.underway().containsKey(transfer.id())) {
      waiting.put(transfer.id(), transfer.replyTo());
      return Effect().none();
    }
    return Effect().reply(transfer.replyTo(), Receipt.DONE);
  }

  private Receipt used(String id) {
    return new Receipt(name + " has used the id " + id + " for something else: use a new id.");
  }

  private void offer(String id, Entry entry) {
    context.ask(
        Receipt.class,
        sharding.entityRefFor(TYPE, entry.to()),
        OFFER_AGAIN,
        replyTo -> new Deposit(name + "/" + id, entry.amount(), replyTo),
        (receipt, failure) -> failure == null ? new Arrived(id) : new Unanswered(id));
  }

  private Effect<AccountEvent, Book> onUnanswered(Book book, Unanswered unanswered) {
    Optional.ofNullable(book.underway().get(unanswered.id()))
        .ifPresent(entry -> offer(unanswered.id(), entry));
    return Effect().none();
  }

  private Effect<AccountEvent, Book> onArrived(Book book, Arrived arrived) {
    return Effect()
        .persist(new Delivered(arrived.id()))
        .thenRun(
            () ->
                Optional.ofNullable(waiting.remove(arrived.id()))
                    .ifPresent(client -> client.tell(Receipt.DONE)));
  }

  private Effect<AccountEvent, Book> onGetBalance(Book book, GetBalance get) {
    long underway = book.underway().values().stream().mapToLong(Entry::amount).sum();
    return Effect().reply(get.replyTo(), new AccountBalance(name, book.balance(), underway, node));
  }

  @Override
  public EventHandler<Book, AccountEvent> eventHandler() {
    return newEventHandlerBuilder()
        .forAnyState()
        .onEvent(Deposited.class, Book::with)
        .onEvent(Withdrawn.class, Book::with)
        .onEvent(Delivered.class, Book::with)
        .build();
  }

  @Override
  public SignalHandler<Book> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(RecoveryCompleted.instance(), book -> book.underway().forEach(this::offer))
        .build();
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(SNAPSHOT_EVERY, SNAPSHOTS);
  }
}
