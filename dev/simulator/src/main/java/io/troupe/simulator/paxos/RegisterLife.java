package io.troupe.simulator.paxos;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.PaxosRole;
import io.troupe.protocols.paxos.register.RegisterEvent;
import io.troupe.protocols.paxos.register.RegisterInput;
import io.troupe.protocols.paxos.register.RegisterMemory;
import io.troupe.protocols.paxos.register.RegisterMessage;
import io.troupe.protocols.paxos.register.RegisterOutput;
import java.util.List;

/** Acceptor and proposer of a node, in one life. */
final class RegisterLife extends PaxosLife<RegisterEvent, RegisterMessage> {
  private record Received(NodeId from, RegisterMessage message) {}

  private final RegisterNode node;
  private final RegisterNode.Setup setup;
  private final RegisterMemory memory = new RegisterMemory();
  private final SimulatedRole<RegisterInput, RegisterOutput> acceptor;
  private final SimulatedRole<RegisterInput, RegisterOutput> proposer;
  private int pending;

  RegisterLife(RegisterNode.Setup setup, RegisterNode node, List<RegisterEvent> journal) {
    super(node);
    this.node = node;
    this.setup = setup;
    RegisterSubject subject = setup.subject();
    subject.remembered().apply(journal).forEach(memory::apply);
    this.acceptor =
        subject
            .acceptors()
            .make(
                node.id(),
                setup.scenario().quorums(),
                setup.settings(),
                memory,
                node.lifeByClock(),
                node.nowNanos());
    this.proposer =
        subject
            .proposers()
            .make(
                node.id(),
                setup.scenario().quorums(),
                setup.settings(),
                memory.rounds(),
                node.incarnation(),
                node.random("proposer of"));
  }

  void ask(RegisterInput request) {
    pending++;
    step(proposer, request);
  }

  /** Returns how many keys the acceptor holds, tombstones included. */
  int keys() {
    return memory.size();
  }

  /** Returns how many requests are not answered yet. */
  int pending() {
    return pending;
  }

  @Override
  public void receive(NodeId from, int senderLife, RegisterMessage message) {
    node.trace("receive", new Received(from, message));
    step(
        message.receiver() == PaxosRole.ACCEPTOR ? acceptor : proposer,
        new RegisterInput.Received(from, message));
  }

  @Override
  public void tick() {
    for (SimulatedRole<RegisterInput, RegisterOutput> role : List.of(acceptor, proposer)) {
      if (role.wakeAtNanos() <= node.nowNanos()) {
        step(role, new RegisterInput.Tick());
      }
    }
  }

  @Override
  public long wakeAtNanos() {
    return Math.min(acceptor.wakeAtNanos(), proposer.wakeAtNanos());
  }

  /** Returns whether the acceptor votes: until then it asks the others, again and again. */
  boolean votes() {
    return acceptor.wakeAtNanos() == Long.MAX_VALUE;
  }

  @Override
  public boolean leads() {
    return pending > 0;
  }

  private void step(SimulatedRole<RegisterInput, RegisterOutput> role, RegisterInput input) {
    Shell shell = new Shell(role);
    step(role, input, shell::carryOut);
  }

  private final class Shell {
    private final SimulatedRole<RegisterInput, RegisterOutput> role;

    private Shell(SimulatedRole<RegisterInput, RegisterOutput> role) {
      this.role = role;
    }

    void carryOut(RegisterOutput output) {
      switch (output) {
        case RegisterOutput.Send send -> onSend(send);
        case RegisterOutput.Persist persist -> onPersist(persist);
        case RegisterOutput.Finished finished -> onFinished(finished);
        case RegisterOutput.PhaseChanged changed -> onPhaseChanged(changed);
      }
    }

    private void onPersist(RegisterOutput.Persist output) {
      output.events().forEach(event -> setup.check().writing(node.id(), event));
      write(output.events(), () -> step(role, new RegisterInput.Persisted(output.write())));
    }

    private void onSend(RegisterOutput.Send output) {
      setup.check().sending(node.id(), output.message());
      node.send(output.to(), output.message());
    }

    private void onFinished(RegisterOutput.Finished output) {
      pending--;
      node.trace("finished", output);
      setup.clients().finished(output.id(), output.outcome());
    }

    private void onPhaseChanged(RegisterOutput.PhaseChanged output) {
      node.trace("phase", output);
      count(output.phase().name());
      if (output.why().startsWith("finishes what it began")) {
        count("FINISHED_ITS_OWN");
      } else if (output.why().equals("has a promise")) {
        count("ONE_ROUND_TRIP");
      } else if (output.why().startsWith("makes way")) {
        count("MADE_WAY");
      }
    }

    private void count(String what) {
      node.world().coverage().count(what, 1);
    }
  }
}
