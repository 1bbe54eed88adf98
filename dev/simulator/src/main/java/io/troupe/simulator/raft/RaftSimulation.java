package io.troupe.simulator.raft;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.group.SimulatedGroup;
import io.troupe.simulator.group.SimulatedRun;
import io.troupe.simulator.group.SimulationResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * One run of a group of Raft replicas under a {@link RaftScenario}. Invariants are checked after
 * every step. In the end, with all faults gone, the group must come to rest (L2).
 */
public final class RaftSimulation {
  private static final int OPERATIONS_BETWEEN_MOVES = 40;
  private static final long LOOK_NANOS = Duration.ofMillis(3).toNanos();
  private static final long QUIET_NANOS = Duration.ofMillis(1500).toNanos();

  private final RaftScenario scenario;
  private final SimulatedRun run;
  private final RaftGroup group;
  private final RaftClients clients;
  private final Operator operator;
  private final LocalFaults localFaults;

  private RaftSimulation(
      RaftScenario scenario, RaftSubject subject, Optional<Appendable> traceSink) {
    this.scenario = scenario;
    List<NodeId> ids = SimulatedGroup.names(scenario.replicas());
    Members configured = Members.of(ids);
    Invariants invariants = new Invariants(ids);
    this.run = new SimulatedRun("raft", scenario, subject.shellBugs(), invariants, traceSink);
    List<RaftNode> nodes = new ArrayList<>();
    this.clients = new RaftClients(run.world(), run.successes(), invariants, nodes);
    this.operator = new Operator(run.world(), nodes);
    RaftSetup setup =
        new RaftSetup(
            run.world(),
            scenario.settings(),
            scenario.leases(),
            configured,
            subject,
            invariants,
            clients,
            operator);
    this.group =
        new RaftGroup(
            run.world(), scenario.plan(), ids, (id, sender) -> new RaftNode(setup, id, sender));
    nodes.addAll(group.members());
    this.localFaults = new LocalFaults(scenario, nodes);
  }

  /**
   * Runs {@code scenario} on the production code.
   *
   * @throws InvariantViolation with the run's report
   */
  public static SimulationResult run(RaftScenario scenario) {
    return run(scenario, RaftSubject.REAL);
  }

  /** Runs {@code scenario} on what {@code subject} says. */
  public static SimulationResult run(RaftScenario scenario, RaftSubject subject) {
    return new RaftSimulation(scenario, subject, Optional.empty()).run();
  }

  /** Runs {@code scenario} and writes its whole trace to {@code sink}. */
  public static SimulationResult run(RaftScenario scenario, RaftSubject subject, Appendable sink) {
    return new RaftSimulation(scenario, subject, Optional.of(sink)).run();
  }

  /** I17: at most one replica is certain to be the only leader. */
  private void checkLeases() {
    List<NodeId> certain =
        group.members().stream().filter(RaftNode::hasLease).map(RaftNode::id).toList();
    if (certain.size() > 1) {
      throw new InvariantViolation("I17", certain + " hold leases at the same time");
    }
    if (!certain.isEmpty()) {
      run.world().coverage().count(Sometimes.LEASE_HELD);
    }
    run.world().time().after(LOOK_NANOS, this::checkLeases);
  }

  private SimulationResult run() {
    group.beat();
    checkLeases();
    return run.run(group, this::operate, clients.random(), this::comeToRest);
  }

  private void operate() {
    if (scenario.hasLocalFaults()) {
      localFaults.strike();
    }
    boolean isQuiet = run.world().time().nowNanos() / QUIET_NANOS % 2 == 1;
    if (isQuiet && scenario.load() == RaftScenario.Load.QUIET_TIMES) {
      return;
    }
    clients.operate(scenario.load() != RaftScenario.Load.READS);
    if (scenario.moves() && clients.random().nextInt(OPERATIONS_BETWEEN_MOVES) == 0) {
      // Of three nodes, one renewed and one lost would leave no majority.
      operator.moveGroup(scenario.plan().disksThatForget() == 0);
    }
  }

  /** L2: without faults, a leader soon, all requests answered, all replicas equal. */
  private void comeToRest() {
    localFaults.end();
    boolean hasBegun =
        group.in().stream()
            .flatMap(node -> node.replica().stream())
            .anyMatch(replica -> replica.last().index() > 0);
    if (!hasBegun) { // For that, all are needed.
      group.members().forEach(RaftNode::emptyDiskIfDamaged);
    }
    await(10, "no leader", () -> group.leader().isPresent());
    long before = run.successes().count();
    probe(before);
    await(20, "no write is acknowledged", () -> run.successes().count() > before);
    await(40, "the replicas do not come to rest", this::isAtRest);
    clients.history().check(run.world().coverage());
  }

  private void probe(long successesBefore) {
    if (run.successes().count() == successesBefore) {
      group.leader().ifPresent(node -> clients.propose(group.node(node)));
      long pause = scenario.settings().electionTimeoutNanos() / 3;
      group.time().after(pause, () -> probe(successesBefore));
    }
  }

  private void await(int electionTimeouts, String otherwise, BooleanSupplier reached) {
    long millis = electionTimeouts * scenario.settings().electionTimeoutNanos() / 1_000_000;
    run.await(millis, otherwise, reached);
  }

  private boolean isAtRest() {
    if (operator.isBusy() || group.leader().isEmpty()) {
      return false;
    }
    RaftNode leader = group.node(group.leader().getAsInt());
    Members members = leader.running().members();
    List<RaftNode> voters = group.in().stream().filter(node -> node.isNamedBy(members)).toList();
    List<RaftLife> lives = voters.stream().flatMap(node -> node.current().stream()).toList();
    boolean isSettled =
        members.stage() == Members.Stage.SETTLED
            || members.learners().stream().anyMatch(learner -> group.member(learner).isOut());
    return isSettled
        && members.quorums().isPhase2Quorum(voters.stream().map(RaftNode::id).toList())
        && lives.stream().allMatch(life -> isAtRest(life, lives.get(0).machine()));
  }

  private boolean isAtRest(RaftLife life, ListMachine first) {
    ListMachine machine = life.machine();
    return machine.index() == first.index()
        && machine.digest() == first.digest()
        && machine.index() >= clients.seenIndex()
        && life.ledger().isEmpty();
  }
}
