package io.troupe.rig.samples;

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

/** An entity whose state is the last text that it has got. */
public class Note extends EventSourcedBehavior<Note.Write, String, String> {

  /** An empty text only asks for the state, and "delete" deletes a durable state. */
  public record Write(String text, ActorRef<String> replyTo) implements Serializable {}

  public Note(PersistenceId id) {
    super(id);
  }

  @Override
  public String emptyState() {
    return "empty";
  }

  @Override
  public CommandHandler<Write, String, String> commandHandler() {
    return (state, write) ->
        (write.text().isEmpty() ? Effect().none() : Effect().persist(eventsOf(write.text())))
            .thenReply(write.replyTo(), after -> after);
  }

  /** Returns the events that a text is stored as. The last of them is the new state. */
  protected List<String> eventsOf(String text) {
    return List.of(text);
  }

  @Override
  public EventHandler<String, String> eventHandler() {
    return (state, text) -> text;
  }

  /** Stores two events for each text, takes a snapshot of them, and deletes older events. */
  public static Behavior<Write> withEvents(PersistenceId id) {
    return new Note(id) {
      @Override
      protected List<String> eventsOf(String text) {
        return List.of("between", text);
      }

      @Override
      public RetentionCriteria retentionCriteria() {
        return RetentionCriteria.snapshotEvery(2, 1).withDeleteEventsOnSnapshot();
      }
    };
  }

  /** Has the number of its events as its text, so that a lost event shows. */
  public static Behavior<Write> counting(PersistenceId id) {
    return new Note(id) {
      @Override
      public String emptyState() {
        return "0";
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

  /** Keeps the text as a durable state. Only Pekko's Scala API can delete a state. */
  @SuppressWarnings("unchecked") // Java does not see that this Scala trait is a behavior
  public static Behavior<Write> withState(PersistenceId id) {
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
