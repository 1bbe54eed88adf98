package io.troupe.sharding;

import java.io.Serializable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** A balance: a plain event-sourced entity, which knows nothing of Troupe. */
final class Account extends EventSourcedBehavior<Account.Command, Account.Deposited, Long> {
  static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "Account");

  sealed interface Command extends Serializable {}

  record Deposit(long amount, ActorRef<Long> replyTo) implements Command {
    private static final long serialVersionUID = 1L;
  }

  record GetBalance(ActorRef<Long> replyTo) implements Command {
    private static final long serialVersionUID = 1L;
  }

  record Deposited(long amount) implements Serializable {
    private static final long serialVersionUID = 1L;
  }

  private Account(PersistenceId id) {
    super(id);
  }

  static Entity<Command, ?> entity() {
    return Entity.of(TYPE, Account::create);
  }

  static Behavior<Command> create(EntityContext<Command> context) {
    return new Account(PersistenceId.of(TYPE.name(), context.getEntityId()));
  }

  static Behavior<Command> storedAs(String persistenceId) {
    return new Account(PersistenceId.ofUniqueId(persistenceId));
  }

  @Override
  public Long emptyState() {
    return 0L;
  }

  @Override
  public CommandHandler<Command, Deposited, Long> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Deposit.class,
            (balance, deposit) ->
                Effect()
                    .persist(new Deposited(deposit.amount()))
                    .thenReply(deposit.replyTo(), after -> after))
        .onCommand(
            GetBalance.class,
            (balance, get) -> Effect().none().thenReply(get.replyTo(), now -> now))
        .build();
  }

  @Override
  public EventHandler<Long, Deposited> eventHandler() {
    return newEventHandlerBuilder()
        .forAnyState()
        .onEvent(Deposited.class, (balance, deposited) -> balance + deposited.amount())
        .build();
  }
}
