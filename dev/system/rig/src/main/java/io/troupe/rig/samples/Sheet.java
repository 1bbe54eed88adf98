package io.troupe.rig.samples;

import io.troupe.rig.samples.Notebook.Write;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.state.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.state.javadsl.DurableStateBehavior;

/** A {@link Notebook} that keeps its lines as a durable state. */
public class Sheet extends DurableStateBehavior<Write, String> {

  public Sheet(String persistenceId) {
    super(PersistenceId.ofUniqueId(persistenceId));
  }

  @Override
  public String emptyState() {
    return "";
  }

  @Override
  public CommandHandler<Write, String> commandHandler() {
    return (state, write) ->
        write.lines().isEmpty()
            ? Effect().reply(write.replyTo(), state)
            : Effect()
                .persist(state + String.join("", write.lines()))
                .thenReply(write.replyTo(), after -> after);
  }
}
