package io.troupe.rig.samples;

import java.io.Serializable;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** Persists any objects as its events. Its state is their number. */
public class EventLog extends EventSourcedBehavior<EventLog.Append, Object, Integer> {

  /**
   * Adds events, all or none.
   *
   * @param replyTo told the number of all events when these are stored
   */
  public record Append(List<Object> events, ActorRef<Integer> replyTo) implements Serializable {}

  public EventLog(String persistenceId) {
    super(PersistenceId.ofUniqueId(persistenceId));
  }

  @Override
  public Integer emptyState() {
    return 0;
  }

  @Override
  public CommandHandler<Append, Object, Integer> commandHandler() {
    return (count, append) ->
        Effect().persist(append.events()).thenReply(append.replyTo(), after -> after);
  }

  @Override
  public EventHandler<Integer, Object> eventHandler() {
    return (count, event) -> count + 1;
  }
}
