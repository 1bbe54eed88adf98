package io.troupe.compatibility.data;

import java.util.Locale;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** Joins words, and takes a snapshot after each. With its bug, the state has them in capitals. */
final class Words extends EventSourcedBehavior<Notebook.Command, String, String> {
  static final EntityTypeKey<Notebook.Command> TYPE =
      EntityTypeKey.create(Notebook.Command.class, "Words");

  private final boolean hasBug;

  Words(String id, boolean hasBug) {
    super(PersistenceId.of(TYPE.name(), id));
    this.hasBug = hasBug;
  }

  @Override
  public String emptyState() {
    return "";
  }

  @Override
  public CommandHandler<Notebook.Command, String, String> commandHandler() {
    return (state, command) ->
        command.line().isEmpty()
            ? Effect().reply(command.replyTo(), state)
            : Effect().persist(command.line()).thenReply(command.replyTo(), all -> all);
  }

  @Override
  public EventHandler<String, String> eventHandler() {
    return (state, word) -> state + (hasBug ? word.toUpperCase(Locale.ROOT) : word);
  }

  @Override
  public boolean shouldSnapshot(String state, String word, long sequenceNr) {
    return true;
  }
}
