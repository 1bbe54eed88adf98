package io.troupe.traces;

import static io.troupe.traces.TracedNode.seen;

import bank.CborSerializable;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;

/** Entities that log each step of a request. */
final class TracedEntities {
  record Request(long number, ActorRef<Long> replyTo, String padding) implements CborSerializable {
    Request(long number, ActorRef<Long> replyTo) {
      this(number, replyTo, "");
    }
  }

  static final Request STOP = new Request(-1, null);

  private TracedEntities() {}

  private static PersistenceId idOf(EntityContext<Request> entity) {
    return PersistenceId.of(entity.getEntityTypeKey().name(), entity.getEntityId());
  }

  static Behavior<Request> withEvents(EntityContext<Request> entity, boolean isOfPekko) {
    return new EventSourcedBehavior<Request, Long, Long>(idOf(entity)) {
      @Override
      public Long emptyState() {
        return 0L;
      }

      @Override
      public CommandHandler<Request, Long, Long> commandHandler() {
        return (state, request) -> {
          seen("handler", request.number());
          return Effect()
              .persist(request.number())
              .thenRun(() -> seen("thenRun", request.number()))
              .thenReply(request.replyTo(), after -> after);
        };
      }

      @Override
      public EventHandler<Long, Long> eventHandler() {
        return (state, event) -> event;
      }

      /** Side effects wait for a snapshot. */
      @Override
      public boolean shouldSnapshot(Long state, Long event, long sequenceNr) {
        return !isOfPekko && event % 3 == 0;
      }

      @Override
      public String journalPluginId() {
        return isOfPekko ? "pekko.persistence.journal.inmem" : "";
      }

      @Override
      public String snapshotPluginId() {
        return isOfPekko ? "untraced-snapshots" : "";
      }
    };
  }

  static Behavior<Request> withState(EntityContext<Request> entity) {
    return new DurableStateBehavior<Request, Long>(idOf(entity)) {
      @Override
      public Long emptyState() {
        return 0L;
      }

      @Override
      public org.apache.pekko.persistence.typed.state.javadsl.CommandHandler<Request, Long>
          commandHandler() {
        return (state, request) -> {
          seen("handler", request.number());
          return Effect()
              .persist(request.number())
              .thenRun(() -> seen("thenRun", request.number()))
              .thenReply(request.replyTo(), after -> after);
        };
      }
    };
  }

  /** On a stalled node it passivates and does not stop, so that its next commands wait there. */
  static Behavior<Request> lingering(EntityContext<Request> entity) {
    return Behaviors.receive((context, request) -> {
      if (request.equals(STOP)) {
        return TracedNode.isStalled ? Behaviors.same() : Behaviors.stopped();
      } else if (TracedNode.isStalled) {
        entity.getShard().tell(new ClusterSharding.Passivate<>(context.getSelf()));
      }
      seen("handler", request.number());
      request.replyTo().tell(request.number());
      return Behaviors.same();
    });
  }
}
