package bank;

import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.pattern.StatusReply;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An account whose balance never falls below zero. Its state is the balance, in cents. */
public final class BankAccount
    extends EventSourcedBehavior<BankAccount.Command, BankAccount.Changed, Long> {
  public static final EntityTypeKey<Command> TYPE =
      EntityTypeKey.create(Command.class, "BankAccount");

  public sealed interface Command extends CborSerializable {}

  /** Adds an amount, or takes it if it is negative; answers with the new balance. */
  public record Change(long cents, ActorRef<StatusReply<Long>> replyTo) implements Command {}

  public record GetBalance(ActorRef<StatusReply<Long>> replyTo) implements Command {}

  public record Changed(long cents) implements CborSerializable {}

  private BankAccount(PersistenceId id) {
    super(id);
  }

  public static Behavior<Command> create(EntityContext<Command> context) {
    return create(context.getEntityId());
  }

  public static Behavior<Command> create(String id) {
    return new BankAccount(PersistenceId.of(TYPE.name(), id));
  }

  /** Returns the tags by which projections find an event. */
  public static Set<String> tagsOf(Object event) {
    return Set.of(((Changed) event).cents() < 0 ? "withdrawal" : "deposit");
  }

  @Override
  public Set<String> tagsFor(Changed event) {
    return tagsOf(event);
  }

  @Override
  public Long emptyState() {
    return 0L;
  }

  @Override
  public CommandHandler<Command, Changed, Long> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Change.class,
            (balance, change) ->
                balance + change.cents() < 0
                    ? Effect()
                        .reply(change.replyTo(), StatusReply.error("the balance is " + balance))
                    : Effect()
                        .persist(new Changed(change.cents()))
                        .thenReply(change.replyTo(), StatusReply::success))
        .onCommand(
            GetBalance.class,
            (balance, get) -> Effect().reply(get.replyTo(), StatusReply.success(balance)))
        .build();
  }

  @Override
  public EventHandler<Long, Changed> eventHandler() {
    return newEventHandlerBuilder()
        .forAnyState()
        .onEvent(Changed.class, (balance, changed) -> balance + changed.cents())
        .build();
  }
}
