package io.troupe.bench.entity;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** Counts what it is told to count, an event each, and says on which node. */
final class Tally extends EventSourcedBehavior<Tally.Count, Tally.Counted, Integer> {
  static final EntityTypeKey<Count> TYPE = EntityTypeKey.create(Count.class, "Tally");

  /**
   * Count one more, or only say how many.
   *
   * @param eventBytes size of the event that is stored
   */
  record Count(boolean isMore, int eventBytes, ActorRef<Answer> replyTo) {}

  record Counted(int bytes) {}

  /**
   * The count that a node answers.
   *
   * @param node the number of the node that answers
   */
  record Answer(int count, int node) {}

  private final int node;

  static String name(int entity) {
    return "tally-" + entity;
  }

  /** Has a tally count one more with an event of so many bytes, or only asks it. */
  static CompletionStage<Answer> ask(
      ClusterSharding sharding, String entity, boolean isMore, int eventBytes, Duration timeout) {
    return sharding
        .entityRefFor(TYPE, entity)
        .ask(replyTo -> new Count(isMore, eventBytes, replyTo), timeout);
  }

  Tally(String id, int node) {
    super(PersistenceId.of(TYPE.name(), id));
    this.node = node;
  }

  @Override
  public Integer emptyState() {
    return 0;
  }

  @Override
  public CommandHandler<Count, Counted, Integer> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(
            Count.class,
            (counted, count) ->
                (count.isMore()
                        ? Effect().persist(new Counted(count.eventBytes()))
                        : Effect().none())
                    .thenReply(count.replyTo(), now -> new Answer(now, node)))
        .build();
  }

  @Override
  public EventHandler<Integer, Counted> eventHandler() {
    return newEventHandlerBuilder()
        .forAnyState()
        .onEvent(Counted.class, (counted, one) -> counted + 1)
        .build();
  }
}
