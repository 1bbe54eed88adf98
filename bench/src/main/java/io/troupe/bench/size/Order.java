package io.troupe.bench.size;

import java.util.Arrays;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** The entity of a {@link Dataset}. Its state is its last event. */
final class Order extends EventSourcedBehavior<Order.Command, Document, Document> {
  static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, Dataset.TYPE);

  /** Marks what Jackson writes as CBOR. */
  interface Cbor {}

  sealed interface Command extends Cbor {}

  record Change(Document event, ActorRef<Reply> replyTo) implements Command {}

  /** Has the entity leave memory after its answer. */
  record Wake(ActorRef<Reply> replyTo) implements Command {}

  record Reply(long sequenceNr, int stateHash) implements Cbor {}

  private final ActorContext<Command> context;
  private final Set<String> tags;

  private Order(PersistenceId id, ActorContext<Command> context) {
    super(id);
    this.context = context;
    this.tags = Set.of(Dataset.tag(Dataset.tagOf(Dataset.entityOf(id.id()))));
  }

  static Behavior<Command> create(String entityId) {
    return Behaviors.setup(context -> new Order(PersistenceId.of(Dataset.TYPE, entityId), context));
  }

  @Override
  public Document emptyState() {
    return new Document(new byte[0]);
  }

  @Override
  public CommandHandler<Command, Document, Document> commandHandler() {
    return (_, command) ->
        switch (command) {
          case Change(Document event, ActorRef<Reply> replyTo) ->
              Effect().persist(event).thenReply(replyTo, this::reply);
          case Wake(ActorRef<Reply> replyTo) -> Effect().stop().thenReply(replyTo, this::reply);
        };
  }

  private Reply reply(Document state) {
    return new Reply(lastSequenceNumber(context), Arrays.hashCode(state.bytes()));
  }

  @Override
  public EventHandler<Document, Document> eventHandler() {
    return (_, event) -> event;
  }

  @Override
  public Set<String> tagsFor(Document event) {
    return tags;
  }
}
