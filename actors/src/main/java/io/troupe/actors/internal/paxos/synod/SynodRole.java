package io.troupe.actors.internal.paxos.synod;

import io.troupe.actors.internal.paxos.ProtocolRole;
import io.troupe.actors.internal.wire.PaxosItem;
import io.troupe.protocols.paxos.PaxosEvent;
import io.troupe.protocols.paxos.PaxosInput;
import io.troupe.protocols.paxos.PaxosOutput;
import io.troupe.protocols.paxos.PaxosRole;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the outputs of the roles of a synod. */
abstract class SynodRole extends ProtocolRole<PaxosInput, PaxosOutput> {
  private static final Logger LOG = LoggerFactory.getLogger(SynodRole.class);

  final SynodSetup setup;
  private final Shell<PaxosEvent> shell;

  SynodRole(SynodSetup setup, PaxosRole role, Shell<PaxosEvent> shell) {
    super(setup.context(), role, PaxosInput.class, shell);
    this.setup = setup;
    this.shell = shell;
  }

  @Override
  protected final void carryOut(PaxosInput input, List<PaxosOutput> outputs) {
    context.surroundings().stepped(context.id(), context.self(), role, input, outputs);
    outputs.forEach(this::dispatch);
  }

  @Override
  public void persisted(long write) {
    step(new PaxosInput.Persisted(write));
  }

  @Override
  public void tick() {
    step(new PaxosInput.Tick());
  }

  private void dispatch(PaxosOutput output) {
    switch (output) {
      case PaxosOutput.Send send ->
          context.mail().send(send.to(), new PaxosItem(context.id(), send.message()));
      case PaxosOutput.Persist persist -> shell.persist(persist.write(), persist.events());
      case PaxosOutput.Decided decided -> onDecided(decided);
      case PaxosOutput.PhaseChanged changed -> onPhaseChanged(changed);
      case PaxosOutput.Exhausted exhausted -> onExhausted(exhausted);
    }
  }

  void onDecided(PaxosOutput.Decided output) {}

  private void onPhaseChanged(PaxosOutput.PhaseChanged output) {
    LOG.debug(
        "node {} synod {} ballot {}: {}, {}",
        context.self(),
        context.id(),
        output.ballot(),
        output.phase(),
        output.why());
  }

  void onExhausted(PaxosOutput.Exhausted output) {
    LOG.error(
        "node {} synod {}: no ballot is left above {}",
        context.self(),
        context.id(),
        output.seen());
  }
}
