package io.troupe.sharding.views;

import io.troupe.sharding.DurableEffects;
import io.troupe.sharding.ReplicatedSharding;
import io.troupe.sharding.View;
import io.troupe.sharding.ViewKey;
import java.io.Serializable;
import java.time.Instant;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;

/** The entity that the manual shows with a view. */
final class Cart extends DurableStateBehavior<Cart.Fill, Cart.State> {

  static final EntityTypeKey<Fill> TYPE = EntityTypeKey.create(Fill.class, "Cart");

  static final View<Integer> OF_CUSTOMER = View.of("carts-of-customer", Integer.class);

  record State(String customer, Instant changed, int items) implements Serializable {}

  record Fill(State state, ActorRef<Done> replyTo) implements Serializable {}

  private Cart(String id) {
    super(PersistenceId.of(TYPE.name(), id));
  }

  static void init(ActorSystem<?> system) {
    ReplicatedSharding.get(system)
        .init(
            Entity.of(TYPE, context -> new Cart(context.getEntityId())),
            DurableEffects.ofState(TYPE, State.class)
                .view(
                    OF_CUSTOMER,
                    (cart, rows) ->
                        rows.put(ViewKey.of(cart.customer(), cart.changed()), cart.items())));
  }

  @Override
  public State emptyState() {
    return new State("", Instant.EPOCH, 0);
  }

  @Override
  public CommandHandler<Fill, State> commandHandler() {
    return (state, fill) ->
        Effect().persist(fill.state()).thenReply(fill.replyTo(), after -> Done.getInstance());
  }
}
