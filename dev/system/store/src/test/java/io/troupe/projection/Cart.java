package io.troupe.projection;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.testkit.multijvm.Waiting;
import java.io.InvalidObjectException;
import java.io.ObjectStreamException;
import java.io.Serializable;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** A cart whose events have their item as a tag. */
final class Cart extends EventSourcedBehavior<Cart.Add, Cart.Added, Long> {
  static final EntityTypeKey<Add> TYPE = EntityTypeKey.create(Add.class, "Cart");

  /** An event with this quantity can be stored, but not deserialized. */
  static final long UNREADABLE = -1;

  /** The same, for want of a class. */
  static final long UNLINKED = -2;

  record Add(String item, long quantity, ActorRef<Long> replyTo) implements Serializable {}

  record Added(String item, long quantity) implements Serializable {
    private Object readResolve() throws ObjectStreamException {
      if (quantity == UNREADABLE) {
        throw new InvalidObjectException("planted");
      } else if (quantity == UNLINKED) {
        throw new NoClassDefFoundError("planted");
      }
      return this;
    }
  }

  private Cart(String id) {
    super(PersistenceId.of(TYPE.name(), id));
  }

  static void init(ActorSystem<?> system) {
    ReplicatedSharding.get(system)
        .init(Entity.of(TYPE, it -> new Cart(it.getEntityId())), DurableEffects.none(TYPE));
  }

  /** Adds the quantities from {@code first} to {@code last}, each to another cart. */
  static void add(ActorSystem<?> system, String item, int first, int last) {
    for (int quantity = first; quantity <= last; quantity++) {
      add(system, item + "-" + quantity * 7919, item, quantity);
    }
  }

  static void add(ActorSystem<?> system, String cart, String item, long quantity) {
    Waiting.get(
        ReplicatedSharding.get(system)
            .entityRefOnce(TYPE, cart)
            .<Long>ask(replyTo -> new Add(item, quantity, replyTo), Waiting.PATIENCE));
  }

  @Override
  public Long emptyState() {
    return 0L;
  }

  @Override
  public CommandHandler<Add, Added, Long> commandHandler() {
    return (sum, add) ->
        Effect().persist(new Added(add.item(), add.quantity())).thenReply(add.replyTo(), it -> it);
  }

  @Override
  public EventHandler<Long, Added> eventHandler() {
    return (sum, added) -> sum + added.quantity();
  }

  @Override
  public Set<String> tagsFor(Added added) {
    return Set.of(added.item());
  }
}
