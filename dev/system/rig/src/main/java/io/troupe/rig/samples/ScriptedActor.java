package io.troupe.rig.samples;

import java.util.function.BiConsumer;
import org.apache.pekko.actor.Props;
import org.apache.pekko.persistence.AbstractPersistentActor;

/** A classic persistent actor that hands itself and each message to a handler of the test. */
public final class ScriptedActor extends AbstractPersistentActor {

  private final String persistenceId;
  private final BiConsumer<ScriptedActor, Object> onRecovery;
  private final BiConsumer<ScriptedActor, Object> onCommand;
  private final Runnable onStop;

  private ScriptedActor(
      String persistenceId,
      BiConsumer<ScriptedActor, Object> onRecovery,
      BiConsumer<ScriptedActor, Object> onCommand,
      Runnable onStop) {
    this.persistenceId = persistenceId;
    this.onRecovery = onRecovery;
    this.onCommand = onCommand;
    this.onStop = onStop;
  }

  /**
   * Describes an actor with these handlers.
   *
   * @param onRecovery gets the offer of a snapshot, the events, and {@code RecoveryCompleted}
   */
  public static Props props(
      String persistenceId,
      BiConsumer<ScriptedActor, Object> onRecovery,
      BiConsumer<ScriptedActor, Object> onCommand) {
    return props(persistenceId, onRecovery, onCommand, () -> {});
  }

  /** Does the same for an actor that runs {@code onStop} when it has stopped. */
  public static Props props(
      String persistenceId,
      BiConsumer<ScriptedActor, Object> onRecovery,
      BiConsumer<ScriptedActor, Object> onCommand,
      Runnable onStop) {
    return Props.create(
        ScriptedActor.class, () -> new ScriptedActor(persistenceId, onRecovery, onCommand, onStop));
  }

  @Override
  public String persistenceId() {
    return persistenceId;
  }

  @Override
  public Receive createReceiveRecover() {
    return receiveBuilder().matchAny(stored -> onRecovery.accept(this, stored)).build();
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder().matchAny(command -> onCommand.accept(this, command)).build();
  }

  @Override
  public void postStop() throws Exception {
    onStop.run();
    super.postStop();
  }
}
