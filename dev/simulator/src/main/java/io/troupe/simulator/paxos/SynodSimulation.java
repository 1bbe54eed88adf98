package io.troupe.simulator.paxos;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.protocols.Bytes;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.PaxosInput;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.group.SimulatedGroup;
import io.troupe.simulator.group.SimulatedRun;
import io.troupe.simulator.group.SimulationResult;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * One run of a synod that takes {@link #DECISIONS} decisions, one after the other, while everybody
 * proposes something else. In the end, with all faults gone, every decision that anybody asked for
 * must be known to all (L2).
 *
 * <p>Single-threaded, and good for one run.
 */
public final class SynodSimulation {
  static final int DECISIONS = 8;

  private final PaxosScenario scenario;
  private final SimulatedRun run;
  private final SimulatedGroup<SynodNode, SynodMessage> group;
  private final SynodCheck check;
  private final RandomGenerator random;
  private long lastValue;

  private SynodSimulation(Recipe recipe, SynodSubject subject, Optional<Appendable> sink) {
    this.scenario = PaxosScenario.draw(recipe);
    this.random = scenario.seed().stream("clients");
    this.run = new SimulatedRun("synod", scenario, subject.shellBugs(), "", sink);
    this.check = new SynodCheck(scenario.quorums(), run.world().coverage());
    SynodNode.Setup setup = new SynodNode.Setup(run.world(), scenario, subject, check, DECISIONS);
    this.group =
        new SimulatedGroup<>(
            run.world(),
            scenario.plan(),
            scenario.nodes(),
            (id, sender) -> new SynodNode(setup, id, sender));
  }

  /**
   * Runs what {@code recipe} makes on what {@code subject} says.
   *
   * @throws InvariantViolation with the run's report
   */
  public static SimulationResult run(Recipe recipe, SynodSubject subject) {
    return run(recipe, subject, Optional.empty());
  }

  /** Does the same, and writes the whole trace to {@code sink}. */
  public static SimulationResult run(
      Recipe recipe, SynodSubject subject, Optional<Appendable> sink) {
    SynodSimulation simulation = new SynodSimulation(recipe, subject, sink);
    return simulation.run.run(
        simulation.group,
        simulation::operate,
        simulation.scenario.seed().stream("pauses"),
        simulation::comeToRest);
  }

  /** Lets some node propose something for the decision whose time it is. */
  private void operate() {
    long now = group.time().nowNanos();
    int decision = (int) (now * DECISIONS / (scenario.horizonNanos() + 1));
    propose(decision, scenario.nodes().get(random.nextInt(scenario.nodes().size())));
  }

  private void propose(int decision, NodeId node) {
    Bytes value = Bytes.wrap(("value " + ++lastValue).getBytes(UTF_8));
    SynodNode member = group.member(node);
    if (member.isUp()) {
      check.wanted(decision, value);
      member.enqueue(life -> life.propose(decision, new PaxosInput.Propose(value)));
    }
  }

  private void comeToRest() {
    run.passMillis(PaxosScenario.AFTERMATH_MILLIS);
    group.heal();
    group.members().forEach(SynodNode::replaceLostDisk);
    run.passMillis(PaxosScenario.AFTERMATH_MILLIS);
    run.await(10_000, "an acceptor does not vote", this::haveJoined);
    List<NodeId> in = voters();
    if (!scenario.canDecide(in)) {
      return;
    }
    for (int decision = 0; decision < DECISIONS; decision++) {
      if (check.isWanted(decision)) {
        for (NodeId node : in) {
          propose(decision, node);
        }
      }
    }
    run.await(20_000, "not everybody knows what is chosen", this::allKnow);
  }

  private boolean haveJoined() {
    return voters().equals(scenario.nodes()) || scenario.mayBeAll(voters());
  }

  private List<NodeId> voters() {
    return group.members().stream()
        .filter(member -> member.current().filter(SynodLife::votes).isPresent())
        .map(SynodNode::id)
        .toList();
  }

  private boolean allKnow() {
    for (SynodNode member : group.members()) {
      if (!member.isOut() && !knowsAll(member)) {
        return false;
      }
    }
    return true;
  }

  private boolean knowsAll(SynodNode member) {
    return member
        .current()
        .filter(process -> {
          for (int decision = 0; decision < DECISIONS; decision++) {
            if (check.isWanted(decision) && !process.knows(decision)) {
              return false;
            }
          }
          return true;
        })
        .isPresent();
  }
}
