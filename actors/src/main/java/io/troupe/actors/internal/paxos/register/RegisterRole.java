package io.troupe.actors.internal.paxos.register;

import io.troupe.actors.internal.paxos.ProtocolRole;
import io.troupe.actors.internal.wire.RegisterItem;
import io.troupe.persistence.Printable;
import io.troupe.protocols.paxos.PaxosRole;
import io.troupe.protocols.paxos.register.RegisterInput;
import io.troupe.protocols.paxos.register.RegisterOutput;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the outputs of the roles of registers. */
abstract class RegisterRole extends ProtocolRole<RegisterInput, RegisterOutput> {
  private static final Logger LOG = LoggerFactory.getLogger(RegisterRole.class);

  final RegisterSetup setup;
  private final Shell<Object> shell;

  RegisterRole(RegisterSetup setup, PaxosRole role, Shell<Object> shell) {
    super(setup.context(), role, RegisterInput.class, shell);
    this.setup = setup;
    this.shell = shell;
  }

  @Override
  protected final void carryOut(RegisterInput input, List<RegisterOutput> outputs) {
    context.surroundings().stepped(context.id(), context.self(), role, input, outputs);
    outputs.forEach(this::dispatch);
  }

  @Override
  public void persisted(long write) {
    step(new RegisterInput.Persisted(write));
  }

  @Override
  public void tick() {
    step(new RegisterInput.Tick());
  }

  private void dispatch(RegisterOutput output) {
    switch (output) {
      case RegisterOutput.Send send ->
          context.mail().send(send.to(), new RegisterItem(context.id(), send.message()));
      case RegisterOutput.Persist persist -> onPersist(persist);
      case RegisterOutput.Finished finished -> onFinished(finished);
      case RegisterOutput.PhaseChanged changed -> onPhaseChanged(changed);
    }
  }

  void onPersist(RegisterOutput.Persist output) {
    shell.persist(output.write(), List.copyOf(output.events()));
  }

  void onFinished(RegisterOutput.Finished output) {}

  private void onPhaseChanged(RegisterOutput.PhaseChanged output) {
    if (!LOG.isDebugEnabled()) {
      return;
    }
    LOG.debug(
        "node {} register {} key {} ballot {}: {}, {}",
        context.self(),
        context.id(),
        Printable.of(output.key().toString()),
        output.ballot(),
        output.phase(),
        output.why());
  }
}
