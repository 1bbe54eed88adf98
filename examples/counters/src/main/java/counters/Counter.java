package counters;

import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** A number that grows by one with each event. */
final class Counter extends EventSourcedBehavior<Counter.Command, Counter.Incremented, Long> {
  static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "Counter");

  /** Marks the classes that Jackson serializes. */
  interface CborSerializable {}

  sealed interface Command extends CborSerializable {}

  record Increment(ActorRef<Long> replyTo) implements Command {}

  record Get(ActorRef<Long> replyTo) implements Command {}

  record Incremented() implements CborSerializable {}

  Counter(String id) {
    super(PersistenceId.of(TYPE.name(), id));
  }

  @Override
  public Long emptyState() {
    return 0L;
  }

  @Override
  public CommandHandler<Command, Incremented, Long> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Increment.class,
            command -> Effect().persist(new Incremented()).thenReply(command.replyTo(), now -> now))
        .onCommand(Get.class, (count, command) -> Effect().reply(command.replyTo(), count))
        .build();
  }

  @Override
  public EventHandler<Long, Incremented> eventHandler() {
    return (count, event) -> count + 1;
  }
}
