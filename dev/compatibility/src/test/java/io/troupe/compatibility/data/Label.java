package io.troupe.compatibility.data;

import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;

/** A durable state, which is the last line that was not empty. */
final class Label extends DurableStateBehavior<Notebook.Command, String> {
  static final EntityTypeKey<Notebook.Command> TYPE =
      EntityTypeKey.create(Notebook.Command.class, "Label");

  Label(String id) {
    super(PersistenceId.of(TYPE.name(), id));
  }

  @Override
  public String durableStateStorePluginId() {
    return "troupe.sharding.durable-state";
  }

  @Override
  public String emptyState() {
    return "";
  }

  @Override
  public CommandHandler<Notebook.Command, String> commandHandler() {
    return (state, command) ->
        command.line().isEmpty()
            ? Effect().reply(command.replyTo(), state)
            : Effect().persist(command.line()).thenReply(command.replyTo(), line -> line);
  }
}
