package io.troupe.sharding.views;

import java.io.Serializable;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.state.scaladsl.DurableStateBehavior$;
import org.apache.pekko.persistence.typed.state.scaladsl.Effect$;
import org.apache.pekko.persistence.typed.state.scaladsl.EffectBuilder;

/** An entity whose state is the last text that it has got, as events or as a durable state. */
final class Note {

  /** An empty text only asks for the state, and "delete" deletes a durable state. */
  record Write(String text, ActorRef<String> replyTo) implements Serializable {}

  private Note() {}

  static Behavior<Write> withEvents(PersistenceId id) {
    return new EventSourcedBehavior<Write, String, String>(id) {
      @Override
      public String emptyState() {
        return "empty";
      }

      @Override
      public CommandHandler<Write, String, String> commandHandler() {
        return (state, write) ->
            (write.text().isEmpty()
                    ? Effect().none()
                    : Effect().persist(List.of("between", write.text())))
                .thenReply(write.replyTo(), after -> after);
      }

      @Override
      public EventHandler<String, String> eventHandler() {
        return (state, text) -> text;
      }

      @Override
      public RetentionCriteria retentionCriteria() {
        return RetentionCriteria.snapshotEvery(2, 1).withDeleteEventsOnSnapshot();
      }
    };
  }

  /** Has the number of its events as its text, so that a lost event shows. */
  static Behavior<Write> counting(PersistenceId id) {
    return new EventSourcedBehavior<Write, String, String>(id) {
      @Override
      public String emptyState() {
        return "0";
      }

      @Override
      public CommandHandler<Write, String, String> commandHandler() {
        return (state, write) ->
            Effect().persist(write.text()).thenReply(write.replyTo(), after -> after);
      }

      @Override
      public EventHandler<String, String> eventHandler() {
        return (state, text) -> Integer.toString(Integer.parseInt(state) + 1);
      }

      @Override
      public RetentionCriteria retentionCriteria() {
        return RetentionCriteria.snapshotEvery(10, 1).withDeleteEventsOnSnapshot();
      }
    };
  }

  /** Only Pekko's Scala API can delete a state. */
  @SuppressWarnings("unchecked") // Java does not see that this Scala trait is a behavior
  static Behavior<Write> withState(PersistenceId id) {
    return (Behavior<Write>)
        DurableStateBehavior$.MODULE$.<Write, String>apply(
            id,
            "empty",
            (state, write) -> {
              EffectBuilder<String> effect =
                  write.text().equals("delete")
                      ? Effect$.MODULE$.delete()
                      : Effect$.MODULE$.persist(write.text());
              return effect.thenReply(write.replyTo(), after -> after);
            });
  }
}
