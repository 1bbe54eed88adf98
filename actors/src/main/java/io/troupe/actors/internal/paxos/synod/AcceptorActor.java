package io.troupe.actors.internal.paxos.synod;

import io.troupe.actors.internal.paxos.JoiningLog;
import io.troupe.actors.internal.paxos.RoleActor;
import io.troupe.actors.internal.paxos.RoleJournal;
import io.troupe.protocols.paxos.Acceptor;
import io.troupe.protocols.paxos.PaxosEvent;
import io.troupe.protocols.paxos.PaxosInput;
import io.troupe.protocols.paxos.PaxosMemory;
import io.troupe.protocols.paxos.PaxosOutput;
import io.troupe.protocols.paxos.PaxosRole;
import java.util.List;
import org.apache.pekko.actor.Props;

/**
 * The acceptor of a synod on this node: {@link Acceptor} in an event-sourced actor. It takes {@link
 * PaxosInput.Received}, and answers when what it says is in the journal.
 *
 * <p>While the journal is that far behind, messages are dropped, which Paxos allows; so nothing
 * grows without bound.
 */
public final class AcceptorActor extends SynodRole {
  private final Acceptor acceptor;
  private final Shell<PaxosEvent> shell;
  private final JoiningLog log;

  private AcceptorActor(SynodSetup setup, PaxosMemory memory, Shell<PaxosEvent> shell) {
    super(setup, PaxosRole.ACCEPTOR, shell);
    this.acceptor =
        new Acceptor(
            setup.context().self(),
            setup.synod(),
            setup.settings(),
            memory,
            setup.context().newIncarnation(memory.standing()),
            now());
    acceptor.joining().beginOnlyWith(setup.context().beginPermit());
    this.shell = shell;
    this.log = new JoiningLog(setup.context(), memory.standing().isMember());
  }

  public static Props props(SynodSetup setup, RoleJournal journal) {
    return RoleActor.props(
        new RoleActor.Plan<>(
            PaxosRole.ACCEPTOR,
            PaxosEvent.class,
            PaxosMemory::new,
            PaxosMemory::apply,
            PaxosEvent.Restated.class::isInstance,
            (memory, shell) -> new AcceptorActor(setup, memory, shell)),
        journal,
        setup.context());
  }

  @Override
  public void receive(Object message) {
    if (shell.writesInFlight() < MAX_WRITES_IN_FLIGHT) {
      super.receive(message);
    }
  }

  @Override
  protected List<PaxosOutput> on(PaxosInput input, long nowNanos) {
    return acceptor.on(input, nowNanos);
  }

  @Override
  protected long wakeAtNanos() {
    return acceptor.wakeAtNanos();
  }

  @Override
  public void tick() {
    super.tick();
    log.look(acceptor.joining());
  }
}
