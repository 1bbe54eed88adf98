package io.troupe.rig.samples;

import java.io.Serializable;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.BackoffSupervisorStrategy;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** A persistent actor as applications write them: it keeps all that it is told, in order. */
public class Notebook extends EventSourcedBehavior<Notebook.Write, String, String> {
  /**
   * Adds lines, all or none. Without lines it only reads.
   *
   * @param replyTo told all lines when they are stored, one after the other
   */
  public record Write(List<String> lines, ActorRef<String> replyTo) implements Serializable {

    /** Adds one line, unless it is empty. */
    public Write(String line, ActorRef<String> replyTo) {
      this(line.isEmpty() ? List.of() : List.of(line), replyTo);
    }
  }

  public Notebook(String persistenceId) {
    super(PersistenceId.ofUniqueId(persistenceId));
  }

  public Notebook(String persistenceId, BackoffSupervisorStrategy onPersistFailure) {
    super(PersistenceId.ofUniqueId(persistenceId), onPersistFailure);
  }

  @Override
  public String emptyState() {
    return "";
  }

  @Override
  public CommandHandler<Write, String, String> commandHandler() {
    return (state, write) ->
        Effect().persist(write.lines()).thenReply(write.replyTo(), lines -> lines);
  }

  @Override
  public EventHandler<String, String> eventHandler() {
    return (state, line) -> state + line;
  }
}
