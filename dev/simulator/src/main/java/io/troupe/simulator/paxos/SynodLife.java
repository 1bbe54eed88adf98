package io.troupe.simulator.paxos;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.AcceptorState;
import io.troupe.protocols.paxos.PaxosEvent;
import io.troupe.protocols.paxos.PaxosInput;
import io.troupe.protocols.paxos.PaxosMemory;
import io.troupe.protocols.paxos.PaxosOutput;
import io.troupe.protocols.paxos.PaxosRole;
import io.troupe.protocols.paxos.Phase;
import io.troupe.protocols.paxos.ProposerSettings;
import io.troupe.protocols.paxos.ReservedRounds;
import io.troupe.protocols.paxos.SynodMembers;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The three roles of a node for each decision of a run, in one life. */
final class SynodLife extends PaxosLife<SynodEvent, SynodMessage> {
  private record Received(NodeId from, SynodMessage message) {}

  private final SynodNode node;
  private final SynodCheck check;
  private final List<Decision> decisions = new ArrayList<>();

  SynodLife(SynodNode.Setup setup, SynodNode node, List<SynodEvent> journal) {
    super(node);
    this.node = node;
    this.check = setup.check();
    PaxosScenario scenario = setup.scenario();
    SynodMembers synod =
        setup
            .subject()
            .told()
            .apply(node.id(), new SynodMembers(scenario.quorums(), scenario.nodes()));
    for (int number = 0; number < setup.decisions(); number++) {
      decisions.add(decision(number, setup, synod, journal));
    }
  }

  private Decision decision(
      int number, SynodNode.Setup setup, SynodMembers synod, List<SynodEvent> journal) {
    SynodSubject subject = setup.subject();
    ProposerSettings settings = setup.scenario().settings();
    List<PaxosEvent> events =
        journal.stream().filter(it -> it.decision() == number).map(SynodEvent::event).toList();
    PaxosMemory memory = new PaxosMemory();
    subject.remembered().apply(events).forEach(memory::apply);
    Decision decision = new Decision(number);
    decision.begun =
        !memory.acceptor().equals(AcceptorState.initial())
            || !memory.rounds().equals(ReservedRounds.NONE);
    decision.roles.put(
        PaxosRole.ACCEPTOR,
        subject
            .acceptors()
            .make(node.id(), synod, settings, memory, node.lifeByClock(), node.nowNanos()));
    decision.roles.put(
        PaxosRole.PROPOSER,
        subject
            .proposers()
            .make(
                node.id(),
                synod,
                settings,
                memory.rounds(),
                node.incarnation(),
                node.random("proposer " + number + " of")));
    decision.roles.put(
        PaxosRole.LEARNER, subject.learners().make(node.id(), synod, settings, node.nowNanos()));
    return decision;
  }

  void propose(int decision, PaxosInput.Propose input) {
    decisions.get(decision).begun = true;
    decisions.get(decision).step(PaxosRole.PROPOSER, input);
  }

  /** Returns whether all acceptors vote: until then they ask the others, again and again. */
  boolean votes() {
    return decisions.stream().allMatch(it -> it.acceptor().wakeAtNanos() == Long.MAX_VALUE);
  }

  boolean knows(int decision) {
    return decisions.get(decision).known;
  }

  @Override
  public void receive(NodeId from, int senderLife, SynodMessage message) {
    node.trace("receive", new Received(from, message));
    Decision decision = decisions.get(message.decision());
    decision.begun |= !message.message().receivers().equals(List.of(PaxosRole.ACCEPTOR));
    for (PaxosRole role : message.message().receivers()) {
      decision.step(role, new PaxosInput.Received(from, message.message()));
    }
  }

  @Override
  public void tick() {
    decisions.forEach(Decision::tick);
  }

  @Override
  public long wakeAtNanos() {
    long earliest = Long.MAX_VALUE;
    for (Decision decision : decisions) {
      earliest = Math.min(earliest, decision.wakeAtNanos());
    }
    return earliest;
  }

  @Override
  public boolean leads() {
    return decisions.stream().anyMatch(it -> it.phase == Phase.ACCEPTING);
  }

  private record About(int decision, Object what) {}

  private final class Decision {
    private final int number;
    private final Map<PaxosRole, SimulatedRole<PaxosInput, PaxosOutput>> roles =
        new EnumMap<>(PaxosRole.class);
    private Phase phase = Phase.IDLE;
    private boolean known;
    private boolean begun;

    private Decision(int number) {
      this.number = number;
    }

    private SimulatedRole<PaxosInput, PaxosOutput> acceptor() {
      return Objects.requireNonNull(
          roles.get(PaxosRole.ACCEPTOR), () -> "decision " + number + " has no acceptor here");
    }

    private void tick() {
      long now = node.nowNanos();
      roles.forEach((name, role) -> {
        if (isAwake(name) && role.wakeAtNanos() <= now) {
          step(name, new PaxosInput.Tick());
        }
      });
    }

    /** Nobody but its acceptors asks about a decision that was never heard of. */
    private boolean isAwake(PaxosRole name) {
      return begun || name == PaxosRole.ACCEPTOR;
    }

    /** Returns when the first role wants to be woken. */
    private long wakeAtNanos() {
      return roles.entrySet().stream()
          .filter(role -> isAwake(role.getKey()))
          .mapToLong(role -> role.getValue().wakeAtNanos())
          .min()
          .orElse(Long.MAX_VALUE);
    }

    private void step(PaxosRole name, PaxosInput input) {
      SimulatedRole<PaxosInput, PaxosOutput> role = roles.get(name);
      if (role == null) {
        throw new IllegalStateException("a node without the role " + name);
      }
      Shell shell = new Shell(this, name);
      SynodLife.this.step(role, input, shell::carryOut);
    }
  }

  private final class Shell {
    private final Decision decision;
    private final PaxosRole role;

    private Shell(Decision decision, PaxosRole role) {
      this.decision = decision;
      this.role = role;
    }

    void carryOut(PaxosOutput output) {
      switch (output) {
        case PaxosOutput.Send send -> onSend(send);
        case PaxosOutput.Persist persist -> onPersist(persist);
        case PaxosOutput.Decided decided -> onDecided(decided);
        case PaxosOutput.PhaseChanged changed -> onPhaseChanged(changed);
        case PaxosOutput.Exhausted exhausted ->
            throw new IllegalStateException("no ballots left after " + exhausted.seen());
      }
    }

    private void onPersist(PaxosOutput.Persist output) {
      List<SynodEvent> events = new ArrayList<>();
      for (PaxosEvent event : output.events()) {
        events.add(new SynodEvent(decision.number, event));
      }
      events.forEach(event -> check.writing(node.id(), event));
      write(events, () -> decision.step(role, new PaxosInput.Persisted(output.write())));
    }

    private void onSend(PaxosOutput.Send output) {
      SynodMessage message = new SynodMessage(decision.number, output.message());
      check.sending(node.id(), message);
      node.send(output.to(), message);
    }

    private void onDecided(PaxosOutput.Decided output) {
      decision.known = true;
      node.trace("decided", new About(decision.number, output.chosen()));
      check.reported(node.id(), decision.number, output.chosen());
    }

    private void onPhaseChanged(PaxosOutput.PhaseChanged output) {
      decision.phase = output.phase();
      node.world().coverage().count(output.phase().name(), 1);
      node.trace("phase", new About(decision.number, output));
    }
  }
}
