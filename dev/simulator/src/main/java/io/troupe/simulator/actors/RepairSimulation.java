package io.troupe.simulator.actors;

import static io.troupe.simulator.actors.RepairScenario.SHARDS;

import com.typesafe.config.ConfigFactory;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.ring.Placement;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Loss;
import io.troupe.simulator.Seed;
import io.troupe.simulator.actors.RepairScenario.Strike;
import io.troupe.simulator.actors.SimulatedDamage.Effect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * One run of a store that meets several faults at once: damage, lost disks, absent nodes and moves.
 * Then an operator starts the nodes that are away, and does what health advises. No node may give
 * up the last copy of a shard (I37), health must not advise more than is needed (I38), and each
 * shard that is whole on some node must come back with all that was acknowledged (L10). After a
 * single lost disk, the operator gives no command.
 */
public final class RepairSimulation extends ActorWorld<NodeId> {
  /** Long enough for the logs to be cut. */
  private static final Duration BEFORE_FAULTS = Duration.ofSeconds(8);

  private static final Duration STEP = Duration.ofSeconds(1);
  private static final int MAX_STEPS = 150;

  /** The operator acts on advice that has stood for so many steps. */
  private static final int PATIENCE = 8;

  private final RepairScenario scenario;
  private final ShardCopies copies = new ShardCopies(this);
  private final List<AcknowledgedStates> clients;
  private final Set<NodeId> wiped = new TreeSet<>();
  private final Set<NodeId> beingReplaced = new TreeSet<>();
  private int stepsWithoutMajority;
  private boolean isVolumeKept;
  private boolean isVolumeBack;

  RepairSimulation(RepairScenario scenario, Optional<Appendable> traceSink) {
    super(
        new Setup(
            scenario.recipe(),
            scenario,
            scenario.nodes(),
            new GroupId("shard-0"),
            BEFORE_FAULTS.toNanos(),
            FaultPlan.calm(),
            ConfigFactory.parseString(scenario.settings())
                .withFallback(ConfigFactory.parseResources(ActorWorld.class, "entities.conf"))),
        traceSink);
    this.scenario = scenario;
    Seed seed = new Seed(scenario.recipe().seed());
    this.clients =
        IntStream.range(0, SHARDS)
            .mapToObj(shard -> new AcknowledgedStates(this, shard, seed.stream("client " + shard)))
            .toList();
  }

  @Override
  NodeId start(NodeId node, ActorSystem<?> system) {
    ShardingAdmin.get(system);
    return node;
  }

  @Override
  void begin() {
    clients.forEach(AcknowledgedStates::keepBusy);
    copies.keepLooking();
  }

  @Override
  void recover() {
    List<NodeId> targets =
        Stream.concat(placements().get(0).nodesOf(0).stream(), nodes().stream())
            .distinct()
            .toList();
    watch();
    for (Strike strike : scenario.strikes()) {
      trace().record(targets.get(strike.node()).value(), "fault", strike);
      strike(node(targets.get(strike.node())), strike);
      copies.noteLostShards();
      pass(strike.pause());
    }
    trace().record("-", "heal", "the operator comes");
    all().forEach(node -> node.stateDisk().damage().endMisreads());
    all().stream().filter(node -> node.life() == null && !isWiped(node)).forEach(this::startNode);
    operateUntil(this::isMended);
    clients.forEach(AcknowledgedStates::beginProof);
    operateUntil(() -> wholeShards().allMatch(shard -> clients.get(shard).isProven()));
  }

  private void strike(ActorNode<NodeId> node, Strike strike) {
    switch (strike.kind()) {
      case KEYS_ALTERED -> alter(node, strike, Effect.NONE);
      case COMPACTION_FAILS -> alter(node, strike, Effect.FAILS_WRITES);
      case DOES_NOT_OPEN -> alter(node, strike, Effect.FAILS_OPENING);
      case READ_ERRORS -> {
        shardOf(node, strike).ifPresent(shard -> copies.misread(node.id(), shard));
        restartIfAsked(node, strike);
      }
      case MOUNTED_AGAIN -> mountAgain(node);
      case DISK_LOST, NOT_MOUNTED -> {
        if (strike.kind() == RepairScenario.Kind.NOT_MOUNTED) {
          node.crash(Loss.SUFFIX);
          node.copyDisk();
          isVolumeKept = true;
        }
        wipe(node);
        after(STEP.toNanos(), () -> startNode(node));
      }
      case MACHINE_LOST -> wipe(node);
      case ABSENT -> node.crash(Loss.SUFFIX);
      case DRAINED -> informed().findFirst().ifPresent(at -> at.admin().drain(node.id()));
      case POWER_CUT -> all().forEach(this::killAndStart);
    }
  }

  private void mountAgain(ActorNode<NodeId> node) {
    if (isVolumeKept) {
      countIf(isReplacedAutomatically(), RepairCase.VOLUME_BACK_AFTER_REPLACEMENT);
      copies.wiped(node.id());
      node.crash(Loss.SUFFIX);
      node.restoreCopy();
      isVolumeBack = true;
      after(STEP.toNanos(), () -> startNode(node));
    }
  }

  private boolean isReplacedAutomatically() {
    return informed()
        .anyMatch(at ->
            StoreNode.get(at.system()).ring().client().newestState().getReplacement().getIsDone());
  }

  private void alter(ActorNode<NodeId> node, Strike strike, Effect effect) {
    shardOf(node, strike)
        .ifPresent(shard -> node.stateDisk().alter(shard::equals, strike.oneKeyIn(), effect));
    restartIfAsked(node, strike);
  }

  private Optional<Integer> shardOf(ActorNode<NodeId> node, Strike strike) {
    List<Integer> held =
        IntStream.range(0, SHARDS)
            .filter(shard -> node.stateDisk().appliedIndex(shard) > 0)
            .boxed()
            .toList();
    return held.isEmpty() ? Optional.empty() : Optional.of(held.get(strike.shard() % held.size()));
  }

  private void restartIfAsked(ActorNode<NodeId> node, Strike strike) {
    if (strike.restarts()) {
      killAndStart(node);
    }
  }

  private void killAndStart(ActorNode<NodeId> node) {
    if (node.life() != null) {
      node.crash(Loss.SUFFIX);
      after(STEP.toNanos() / 10, () -> startNode(node));
    }
  }

  private void wipe(ActorNode<NodeId> node) {
    copies.wiped(node.id());
    node.crash(Loss.EVERYTHING);
    node.wipe();
    if (!scenario.isUnattended()) {
      node.configure(ConfigFactory.parseString("troupe.sharding.bootstrap = command"));
    }
    wiped.add(node.id());
  }

  private boolean isWiped(ActorNode<NodeId> node) {
    return wiped.contains(node.id());
  }

  /** Never restarts a node that runs. */
  private void startNode(ActorNode<NodeId> node) {
    if (node.life() == null) {
      node.restart();
    }
  }

  /** I38, on each node, once a step. */
  private void watch() {
    copies.noteLostShards();
    for (NodeProcess process : processes()) {
      List<String> problems = process.problems();
      countAdvice(problems);
      Stream.concat(
              Advice.RECOVER.shardsIn(problems).stream().filter(it -> !copies.mayNeedRecovery(it)),
              Advice.RESTORE.shardsIn(problems).stream().filter(it -> !copies.wasMisread(it)))
          .filter(shard -> !copies.lost().contains(shard))
          .forEach(
              shard -> fail("I38", process.node() + " says " + problems + copies.describe(shard)));
    }
    countIf(isReplacedAutomatically(), RepairCase.DISK_REPLACED_AUTOMATICALLY);
    for (Placement now : placements()) {
      countIf(!now.moved().isEmpty(), RepairCase.SHARD_MOVED);
      countIf(
          now.members().size() + now.drained().size() < nodes().size(),
          RepairCase.ABSENT_NODE_REPLACED);
    }
    after(STEP.toNanos(), this::watch);
  }

  private void countAdvice(List<String> problems) {
    countIf(!Advice.WAIT.in(problems).isEmpty(), RepairCase.ADVISED_TO_WAIT);
    countIf(!Advice.START_NODES.in(problems).isEmpty(), RepairCase.ADVISED_TO_START_NODES);
    countIf(!Advice.RECOVER.in(problems).isEmpty(), RepairCase.ADVISED_TO_RECOVER);
    countIf(!Advice.RESTORE.in(problems).isEmpty(), RepairCase.ADVISED_TO_RESTORE);
  }

  /** L10. */
  private void operateUntil(BooleanSupplier isDone) {
    for (int step = 0; step < MAX_STEPS; step++) {
      pass(STEP);
      if (isDone.getAsBoolean()) {
        return;
      }
      operate(step);
    }
    throw new InvariantViolation(
        "L10",
        "the store does not come back; whole nowhere are only %s%s%s"
            .formatted(
                copies.lost(),
                processes().stream()
                    .map(at -> "\n" + at.node() + " says " + at.problems())
                    .collect(Collectors.joining()),
                IntStream.range(0, SHARDS)
                    .mapToObj(copies::describe)
                    .collect(Collectors.joining("\n"))));
  }

  /** Follows the manual. Of lost machines, the operator knows that they do not come back. */
  private void operate(int step) {
    List<String> problems = processes().stream().flatMap(at -> at.problems().stream()).toList();
    boolean lacksMajority =
        Stream.of(Advice.RECOVER, Advice.START_NODES).anyMatch(it -> !it.in(problems).isEmpty())
            || (Advice.WAIT.in(problems).isEmpty() && healths().anyMatch(it -> !it.canMove()));
    stepsWithoutMajority = lacksMajority && wiped.size() > 1 ? stepsWithoutMajority + 1 : 0;
    if (stepsWithoutMajority > PATIENCE) {
      recoverGroups();
      stepsWithoutMajority = 0;
      all().forEach(this::startNode);
    } else if (stepsWithoutMajority == 0 && step > PATIENCE / 2) {
      all().forEach(this::startNode);
    }
    if (!scenario.isUnattended() || !copies.lost().isEmpty()) {
      Advice.REPLACE.in(problems).stream().map(NodeId::new).forEach(this::replace);
    } else if (isVolumeBack) {
      Advice.REPLACE_AGAIN.in(problems).stream().map(NodeId::new).forEach(this::replace);
    }
  }

  private void replace(NodeId node) {
    Optional<NodeProcess> asked = informed().filter(at -> !wiped.contains(at.node())).findFirst();
    if (asked.isPresent() && wiped.contains(node) && beingReplaced.add(node)) {
      asked
          .get()
          .admin()
          .replace(node)
          .thenAccept(result -> {
            trace().record("operator", "replace " + node, result);
            countIf(result instanceof AdminResult.Done, RepairCase.DISK_REPLACED);
            beingReplaced.remove(node);
          });
    }
  }

  /**
   * The nodes that have lost their disks are stopped, and all others are the survivors. The stopped
   * nodes start empty afterwards, as they may have received a part of the old groups' logs.
   */
  private void recoverGroups() {
    wiped.forEach(node -> node(node).crash(Loss.NOTHING));
    pass(Duration.ofSeconds(5));
    copies.onRecovery();
    for (int shard = 0; shard < SHARDS; shard++) {
      if (copies.mayNeedRecovery(shard)) {
        clients
            .get(shard)
            .keepOnlyThoseOf(copies.holders(shard).stream().filter(it -> !isWiped(it)).toList());
      }
    }
    List<NodeId> survivors = processes().stream().map(NodeProcess::node).toList();
    List<CompletableFuture<?>> calls = new ArrayList<>();
    for (NodeProcess at : processes()) {
      calls.add(
          at.admin()
              .recover(survivors)
              .thenAccept(result -> trace().record(at.node().value(), "recover", result))
              .toCompletableFuture());
    }
    await("recover does not end", () -> calls.stream().allMatch(CompletableFuture::isDone));
    count(RepairCase.RECOVERED);
    List.copyOf(wiped).forEach(node -> wipe(node(node)));
  }

  /** If every shard is whole on some node, no trace of the faults may be left. */
  private boolean isMended() {
    if (processes().size() < all().size() || informed().count() < all().size()) {
      return false;
    } else if (copies.lost().isEmpty()) {
      return processes().stream().allMatch(at -> at.problems().isEmpty())
          && placements().stream().allMatch(now -> now.moves().isEmpty())
          && all().stream()
              .noneMatch(node -> wholeShards().anyMatch(node.stateDisk().damage()::isAltered));
    }
    return healths()
        .allMatch(health ->
            copies.lost().containsAll(health.unavailable())
                && copies.lost().containsAll(health.degraded())
                && Advice.WAIT.in(health.problems()).isEmpty());
  }

  private Stream<Health> healths() {
    return processes().stream().flatMap(at -> at.admin().health().stream());
  }

  private IntStream wholeShards() {
    return IntStream.range(0, SHARDS).filter(shard -> !copies.lost().contains(shard));
  }

  /** Returns the processes that know a placement. */
  private Stream<NodeProcess> informed() {
    return processes().stream().filter(at -> at.placement().isPresent());
  }

  /** Returns whether any node knows a placement in which this one needs the shard. */
  boolean isPlacedOn(NodeId node, int shard) {
    return placements().stream().anyMatch(now -> now.needs(node, shard));
  }
}
