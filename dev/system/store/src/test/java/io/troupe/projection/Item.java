package io.troupe.projection;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.testkit.multijvm.Waiting;
import java.io.Serializable;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;

/** The total of an item in all carts. It does nothing to recognise a repeat. */
final class Item extends DurableStateBehavior<Item.Command, Long> {
  static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "Item");

  sealed interface Command extends Serializable {}

  record Count(long quantity, ActorRef<Done> replyTo) implements Command {}

  record SetTotal(long total, ActorRef<Done> replyTo) implements Command {}

  record Read(ActorRef<Long> replyTo) implements Command {}

  private Item(String id) {
    super(PersistenceId.of(TYPE.name(), id));
  }

  static void init(ActorSystem<?> system) {
    ReplicatedSharding.get(system)
        .init(Entity.of(TYPE, it -> new Item(it.getEntityId())), DurableEffects.none(TYPE));
  }

  static long total(ActorSystem<?> system, String item) {
    return Waiting.get(
        ReplicatedSharding.get(system)
            .entityRefOnce(TYPE, item)
            .<Long>ask(Read::new, Waiting.PATIENCE));
  }

  @Override
  public Long emptyState() {
    return 0L;
  }

  @Override
  public String tag() {
    return "items";
  }

  @Override
  public CommandHandler<Command, Long> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Count.class,
            (total, count) ->
                Effect()
                    .persist(total + count.quantity())
                    .thenReply(count.replyTo(), it -> Done.done()))
        .onCommand(
            SetTotal.class,
            set -> Effect().persist(set.total()).thenReply(set.replyTo(), it -> Done.done()))
        .onCommand(Read.class, (total, read) -> Effect().reply(read.replyTo(), total))
        .build();
  }
}
