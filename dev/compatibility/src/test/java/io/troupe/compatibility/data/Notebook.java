package io.troupe.compatibility.data;

import java.io.Serializable;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;

/** A persistent actor whose events are lines, and whose state is all of them. */
final class Notebook extends EventSourcedBehavior<Notebook.Command, String, String> {
  static final String TYPE = "Notebook";
  static final String TAG = "lines";

  /** The notebook of this name deletes the events that its snapshots cover. */
  static final String SHORTENED = "shortened";

  static final int SNAPSHOT_EVERY = 10;

  /** Appends the line, unless it is empty, and answers with all lines. */
  record Command(String line, ActorRef<String> replyTo) implements Serializable {}

  private final String name;

  Notebook(String name) {
    super(PersistenceId.of(TYPE, name));
    this.name = name;
  }

  @Override
  public String emptyState() {
    return "";
  }

  @Override
  public CommandHandler<Command, String, String> commandHandler() {
    return (state, command) ->
        command.line().isEmpty()
            ? Effect().reply(command.replyTo(), state)
            : Effect().persist(command.line()).thenReply(command.replyTo(), all -> all);
  }

  @Override
  public EventHandler<String, String> eventHandler() {
    return (state, line) -> state + line + "\n";
  }

  @Override
  public Set<String> tagsFor(String line) {
    return name.equals(SHORTENED) ? Set.of() : Set.of(TAG);
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    var snapshots = RetentionCriteria.snapshotEvery(SNAPSHOT_EVERY, 1);
    return name.equals(SHORTENED) ? snapshots.withDeleteEventsOnSnapshot() : snapshots;
  }
}
