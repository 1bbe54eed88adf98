package io.troupe.simulator.actors;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.Group;
import io.troupe.actors.Outcome;
import io.troupe.actors.Troupe;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Seed;
import io.troupe.simulator.group.SimulationResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * One run of a group of real actors. Clients at all nodes write and read while faults strike. When
 * all faults have ended, the group must serve clients at every node, and all replicas must be equal
 * (L2); what clients saw must be linearizable (L1).
 */
public final class ActorSimulation extends ActorWorld<Group<String, String, String>> {
  /** The request timeout of 2 s, and what a pause of the node or a frozen clock adds. */
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

  /** The mean time from one move of the group to the next. */
  private static final Duration BETWEEN_MOVES = Duration.ofMillis(500);

  private final ActorScenario scenario;
  private final ActorClients clients;
  private final ActorOperator operator;
  private final AppliedOrder order = new AppliedOrder();
  private final Map<NodeId, RandomGenerator> randoms = new HashMap<>();

  ActorSimulation(ActorScenario scenario, Optional<Appendable> traceSink) {
    super(
        new Setup(
            scenario.recipe(),
            scenario,
            scenario.nodes(),
            new GroupId(NAME),
            scenario.horizonNanos(),
            scenario.plan(),
            ConfigFactory.parseString(
                    "troupe.groups.%s.voters = [%s]".formatted(NAME, voters(scenario.nodes())))
                .withFallback(scenario.settings())),
        traceSink);
    this.scenario = scenario;
    Seed seed = new Seed(scenario.recipe().seed());
    this.clients = new ActorClients(this, seed.stream("clients"));
    this.operator = new ActorOperator(this, seed.stream("operator"));
    if (scenario.plan().equals(scenario.onOwnDisks().plan())) { // an old copy may lose commits
      checkEvidence();
    }
  }

  private static String voters(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(n -> "n" + n).collect(Collectors.joining(", "));
  }

  /**
   * Runs {@code scenario}.
   *
   * @throws InvariantViolation with the run's report
   */
  public static SimulationResult run(ActorScenario scenario) {
    return new ActorSimulation(scenario, Optional.empty()).run();
  }

  /** Runs {@code scenario} and writes its whole trace to {@code sink}. */
  public static SimulationResult run(ActorScenario scenario, Appendable sink) {
    return new ActorSimulation(scenario, Optional.of(sink)).run();
  }

  @Override
  Group<String, String, String> start(NodeId node, ActorSystem<?> system) {
    RandomGenerator random =
        randoms.computeIfAbsent(
            node, id -> new Seed(scenario.recipe().seed()).stream("snapshots of " + id));
    return Troupe.get(system).start(SwapMachine.group(NAME, node, order, random));
  }

  @Override
  Duration batchInterval(NodeId node, Duration usual) {
    return drawBatchInterval(node, usual);
  }

  @Override
  void begin() {
    clients.keepBusy(scenario.operationIntervalNanos(), scenario.horizonNanos());
    if (scenario.moves()) {
      // Of three nodes, one renewed and one lost would leave no majority.
      boolean mayRenew = scenario.plan().disksThatForget() == 0;
      operator.keepMoving(mayRenew, BETWEEN_MOVES.toNanos(), scenario.horizonNanos());
    }
  }

  @Override
  void renew(ActorNode<Group<String, String, String>> node) {
    operator.renew(node);
  }

  /** A node that has found itself on an old copy counts as a lost disk, until it is renewed. */
  @Override
  void oldCopyFound(NodeId finder, NodeId copy) {
    super.oldCopyFound(finder, copy);
    if (finder.equals(copy)) {
      after(0, () -> renew(node(copy)));
    }
  }

  /**
   * L2: without faults, all nodes can be members again, clients at every node are served, and all
   * replicas become equal.
   */
  @Override
  void recover() {
    all().forEach(ActorNode::replaceLostDisk);
    await("not every change of members is answered", () -> !operator.isBusy());
    operator.gather();
    await("not all nodes become members", operator::isGathered);
    for (ActorNode<Group<String, String, String>> node : all()) {
      boolean[] acknowledged = new boolean[1];
      probe(node, acknowledged);
      await("no write is acknowledged at " + node.id(), () -> acknowledged[0]);
    }
    await("the replicas do not become equal", this::areEqual);
    await("not every request has an outcome", () -> clients.waiting().isEmpty());
    await("an actor forgot a request", () -> all().stream().noneMatch(ActorNode::hasRequests));
    clients.history().check(coverage());
    requireAnswersInTime();
  }

  private void requireAnswersInTime() {
    if (clients.longestWaitNanos() > LONGEST_WAIT.toNanos()) {
      throw new InvariantViolation(
          "L7", "a request had no outcome for " + clients.longestWaitNanos() / 1_000_000 + " ms");
    }
  }

  private void probe(ActorNode<Group<String, String, String>> node, boolean[] acknowledged) {
    all().forEach(ActorNode::restart); // those whose replicas have stopped for good
    ActorNode.Life<Group<String, String, String>> life = node.life();
    if (!acknowledged[0]) {
      if (life != null) {
        clients.write(life, () -> acknowledged[0] = true);
      }
      after(Duration.ofSeconds(1).toNanos(), () -> probe(node, acknowledged));
    }
  }

  private boolean areEqual() {
    List<String> states = new ArrayList<>();
    for (ActorNode<Group<String, String, String>> node : all()) {
      ActorNode.Life<Group<String, String, String>> life = node.life();
      if (life == null) {
        return false;
      }
      life.part()
          .readLocal("all")
          .thenAccept(outcome ->
              states.add(outcome instanceof Outcome.Committed<String> it ? it.reply() : "?"));
    }
    runAll();
    return states.size() == all().size()
        && states.stream().distinct().count() == 1
        && !states.get(0).equals("?");
  }
}
