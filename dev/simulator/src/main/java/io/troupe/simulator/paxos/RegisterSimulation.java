package io.troupe.simulator.paxos;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.paxos.register.RegisterInput;
import io.troupe.protocols.paxos.register.RegisterMessage;
import io.troupe.protocols.paxos.register.RegisterSettings;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.group.SimulatedGroup;
import io.troupe.simulator.group.SimulatedRun;
import io.troupe.simulator.group.SimulationResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * One run of a few registers that clients change, read, delete and collect at all nodes. In the
 * end, with all faults gone, every request is answered (L2), what clients saw is linearizable (L1),
 * and if all nodes are there, deleted keys leave nothing behind (L3).
 *
 * <p>Single-threaded, and good for one run.
 */
public final class RegisterSimulation {
  private static final int MAX_TRIES = 40;

  private final PaxosScenario scenario;
  private final SimulatedRun run;
  private final SimulatedGroup<RegisterNode, RegisterMessage> group;
  private final RegisterClients clients;
  private final RandomGenerator random;

  private RegisterSimulation(Recipe recipe, RegisterSubject subject, Optional<Appendable> sink) {
    this.scenario = PaxosScenario.draw(recipe);
    this.random = scenario.seed().stream("clients");
    this.run = new SimulatedRun("registers", scenario, subject.shellBugs(), "", sink);
    this.clients =
        new RegisterClients(
            scenario.seed().stream("requests"), run.world().coverage(), run.successes());
    RegisterNode.Setup setup =
        new RegisterNode.Setup(
            run.world(),
            scenario,
            settings(scenario.seed().stream("register")),
            subject,
            new RegisterCheck(),
            clients);
    this.group =
        new SimulatedGroup<>(
            run.world(),
            scenario.plan(),
            scenario.nodes(),
            (id, sender) -> new RegisterNode(setup, id, sender));
  }

  /** Draws tight bounds. In about a third of the runs, proposers prepare for every change. */
  private RegisterSettings settings(RandomGenerator drawn) {
    return new RegisterSettings(
        scenario.settings(),
        Duration.ofMillis(200 + drawn.nextInt(1_500)).toNanos(),
        4 + drawn.nextInt(30),
        drawn.nextInt(3),
        100,
        100,
        10_000);
  }

  /**
   * Runs what {@code recipe} makes on what {@code subject} says.
   *
   * @throws InvariantViolation with the run's report
   */
  public static SimulationResult run(Recipe recipe, RegisterSubject subject) {
    return run(recipe, subject, Optional.empty());
  }

  /** Does the same, and writes the whole trace to {@code sink}. */
  public static SimulationResult run(
      Recipe recipe, RegisterSubject subject, Optional<Appendable> sink) {
    RegisterSimulation simulation = new RegisterSimulation(recipe, subject, sink);
    return simulation.run.run(
        simulation.group,
        simulation::operate,
        simulation.scenario.seed().stream("pauses"),
        simulation::comeToRest);
  }

  private void operate() {
    NodeId node = scenario.nodes().get(random.nextInt(scenario.nodes().size()));
    if (group.member(node).isUp()) {
      ask(node, clients.anything());
    }
  }

  private void ask(NodeId node, RegisterInput request) {
    group.member(node).enqueue(life -> life.ask(request));
  }

  private void comeToRest() {
    run.passMillis(PaxosScenario.AFTERMATH_MILLIS);
    group.heal();
    group.members().forEach(RegisterNode::replaceLostDisk);
    run.await(10_000, "requests are not answered", this::isIdle);
    run.passMillis(PaxosScenario.AFTERMATH_MILLIS);
    run.await(10_000, "an acceptor does not vote", this::haveJoined);
    List<NodeId> in = voters();
    if (scenario.canDecide(in)) {
      readAll(in);
      if (in.size() == scenario.nodes().size()) {
        clearAll(in.get(0));
      }
    }
    clients.check();
  }

  private boolean haveJoined() {
    return voters().equals(scenario.nodes()) || scenario.mayBeAll(voters());
  }

  private List<NodeId> voters() {
    return group.members().stream()
        .filter(member -> member.current().filter(RegisterLife::votes).isPresent())
        .map(RegisterNode::id)
        .toList();
  }

  /** Every node reads every key, and is answered. */
  private void readAll(List<NodeId> in) {
    for (NodeId node : in) {
      for (int key = 0; key < RegisterClients.KEYS; key++) {
        int each = key;
        insist("a read is not answered", () -> ask(node, clients.read(each)));
      }
    }
  }

  private void clearAll(NodeId node) {
    for (int key = 0; key < RegisterClients.KEYS; key++) {
      int each = key;
      insist("a key is not deleted", () -> ask(node, clients.delete(each)));
      insist("a key is not collected", () -> ask(node, clients.collect(each)));
    }
    for (RegisterNode member : group.members()) {
      int keys = member.current().map(RegisterLife::keys).orElse(0);
      if (keys > 0) {
        throw new InvariantViolation("L3", member.id() + " holds " + keys + " deleted keys");
      }
    }
    run.world().coverage().count("ALL_COLLECTED", 1);
  }

  /** L2: without faults a request is committed, if not at once: a node may die of an old fault. */
  private void insist(String otherwise, Runnable ask) {
    long before = run.successes().count();
    for (int tries = 0; tries < MAX_TRIES; tries++) {
      ask.run();
      run.await(10_000, otherwise, this::isIdle);
      if (run.successes().count() > before) {
        return;
      }
      run.passMillis(1_000);
    }
    throw new InvariantViolation("L2", otherwise + " in " + MAX_TRIES + " tries");
  }

  private long pending() {
    return group.members().stream()
        .flatMap(member -> member.current().stream())
        .mapToLong(life -> life.pending())
        .sum();
  }

  private boolean isIdle() {
    return pending() == 0;
  }
}
