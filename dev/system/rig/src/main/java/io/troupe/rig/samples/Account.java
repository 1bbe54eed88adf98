package io.troupe.rig.samples;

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
public final class Account extends EventSourcedBehavior<Account.Command, Account.Deposited, Long> {
  public static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "Account");

  public sealed interface Command extends Serializable {}

  public record Deposit(long amount, ActorRef<Long> replyTo) implements Command {
    private static final long serialVersionUID = 1L;
  }

  public record GetBalance(ActorRef<Long> replyTo) implements Command {
    private static final long serialVersionUID = 1L;
  }

  public record Deposited(long amount) implements Serializable {
    private static final long serialVersionUID = 1L;
  }

  private Account(PersistenceId id) {
    super(id);
  }

  public static Entity<Command, ?> entity() {
    return Entity.of(TYPE, Account::create);
  }

  public static Behavior<Command> create(EntityContext<Command> context) {
    return new Account(PersistenceId.of(TYPE.name(), context.getEntityId()));
  }

  public static Behavior<Command> storedAs(String persistenceId) {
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
