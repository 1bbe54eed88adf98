package io.troupe.simulator.actors;

import com.typesafe.config.ConfigFactory;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.HealthAnswer;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.ShardingStatus;
import io.troupe.simulator.FaultPlan;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Loss;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.Seed;
import io.troupe.simulator.actors.evidence.SafeStops;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * One run of operators who stop whichever node health lets them stop. In each round one node may
 * have a fault, and shards may be moving. Then several operators ask at once, each at any node and
 * about any node, and kill it within the time for which a yes holds. With these nodes down and the
 * fault still there, every group must take writes (L9). When all is mended, every node must become
 * ready, and name no problem (L2).
 */
public final class StopSimulation extends ActorWorld<NodeId> {
  /** The names under which the coverage counts the answers. */
  public static final String YES = "STOP_CALLED_SAFE";

  public static final String NO = "STOP_CALLED_UNSAFE";

  private static final int ROUNDS = 4;
  private static final int OPERATORS = 3;
  private static final int SHARDS = 3;
  private static final Duration SERVES = Duration.ofSeconds(15);
  private static final long BETWEEN_WRITES_NANOS = Duration.ofMillis(400).toNanos();

  private enum Fault {
    NONE,
    CRASHED,
    RESTARTED,
    ISOLATED,
    WIPED,
    WIPED_AND_BEING_REPLACED
  }

  private final RandomGenerator random;
  private final SafeStops safeStops;
  private final List<NodeId> stopped = new ArrayList<>();
  private int busyOperators;
  private long lastId;

  StopSimulation(Recipe recipe, Optional<Appendable> traceSink) {
    this(recipe, 3 + new Seed(recipe.seed()).stream("shape").nextInt(3), traceSink);
  }

  private StopSimulation(Recipe recipe, int nodes, Optional<Appendable> traceSink) {
    super(
        new Setup(
            recipe,
            "scenario " + recipe + " with " + nodes + " nodes",
            nodes,
            new GroupId("ring"),
            Duration.ofSeconds(1).toNanos(),
            FaultPlan.calm(),
            ConfigFactory.parseString(
                    "troupe.sharding { founding-nodes = [n1, n2, n3], moves-at-once = 1, shards = "
                        + SHARDS
                        + " }")
                .withFallback(ConfigFactory.parseResources(ActorWorld.class, "entities.conf"))),
        traceSink);
    this.random = new Seed(recipe.seed()).stream("operators");
    Evidence evidence = checkEvidence();
    List<GroupId> groups =
        Stream.concat(Stream.of("ring"), IntStream.range(0, SHARDS).mapToObj(it -> "shard-" + it))
            .map(GroupId::new)
            .toList();
    this.safeStops = new SafeStops(evidence.groups(), groups, evidence.findings());
  }

  @Override
  NodeId start(NodeId node, ActorSystem<?> system) {
    ShardingAdmin.get(system);
    return node;
  }

  @Override
  void begin() {
    write(anyRunning(), random.nextInt(SHARDS), () -> {});
    after(random.nextLong(2 * BETWEEN_WRITES_NANOS), this::begin);
  }

  @Override
  void recover() {
    for (int round = 0; round < ROUNDS; round++) {
      awaitHealth();
      ActorNode<NodeId> victim = anyNode(random);
      Fault fault = List.of(Fault.values()).get(random.nextInt(Fault.values().length));
      trace().record(victim.id().value(), "fault", fault);
      if (random.nextBoolean()) {
        admin(anyRunning()).drain(anyNode(random).id());
        pass(upTo(1_000));
      }
      Runnable mend = strike(victim, fault);
      pass(upTo(random.nextBoolean() ? 1_000 : 8_000));
      askAndStop();
      requireWrites(victim, fault);
      stopped.forEach(node -> node(node).restart());
      stopped.clear();
      safeStops.allReturned();
      mend.run();
      nodes().forEach(node -> untilDone(admin -> admin.admit(node)));
    }
    awaitHealth();
  }

  /** Returns what mends the fault. */
  private Runnable strike(ActorNode<NodeId> victim, Fault fault) {
    NodeId id = victim.id();
    if (fault == Fault.NONE) {
      return () -> {};
    } else if (fault == Fault.ISOLATED) {
      return cutLinksOf(List.of(id));
    }
    victim.crash(Loss.EVERYTHING);
    if (fault == Fault.CRASHED) {
      return victim::restart;
    }
    pass(upTo(3_000).plusMillis(100));
    if (fault == Fault.RESTARTED) {
      victim.restart();
      return () -> {};
    }
    victim.wipe();
    safeStops.wiped(id);
    victim.restart();
    if (fault == Fault.WIPED_AND_BEING_REPLACED) {
      pass(upTo(3_000));
      admin(anyRunning()).replace(id);
    }
    return () -> {
      untilDone(admin -> admin.admit(id));
      await("a wiped node gets no shards", () -> !holdsNothing(id) || isSettled());
      if (!holdsNothing(id)) {
        untilDone(admin -> admin.replace(id));
        awaitFilling();
      }
    };
  }

  /**
   * A replacement takes a node's votes until the node has caught up. Health learns that only from
   * its next survey, so the operator asks the groups, as {@code troupe nodes replace} does.
   */
  private void awaitFilling() {
    for (int second = 0; !all().stream().allMatch(this::areMembersSettled); second++) {
      if (second > 90) {
        throw new InvariantViolation("L2", "a replaced node does not become a voter again");
      }
      pass(Duration.ofSeconds(1));
    }
  }

  private boolean areMembersSettled(ActorNode<NodeId> node) {
    CompletableFuture<ShardingStatus> status = admin(node).status().toCompletableFuture();
    await("an operator gets no status", status::isDone);
    return status.join().replicas().stream()
        .allMatch(replica -> replica.members().stage() == Members.Stage.SETTLED);
  }

  private boolean holdsNothing(NodeId node) {
    return placements().stream()
        .allMatch(now -> now.heldBy(node) == 0 && !now.ringVoters().contains(node));
  }

  private void askAndStop() {
    for (int operator = 0; operator < OPERATORS; operator++) {
      busyOperators++;
      after(upTo(random.nextBoolean() ? 10 : 3_000).toNanos(), () -> ask(anyNode(random).id()));
    }
    await("an operator gets no answer", () -> busyOperators == 0);
  }

  /** The node that was asked may be stopped by another operator before it answers. */
  private void ask(NodeId node) {
    ActorNode<NodeId> asked = anyRunning();
    int life = asked.lives();
    CompletableFuture<HealthAnswer> answer = admin(asked).canStop(node).toCompletableFuture();
    CompletionStage<HealthAnswer> heard = answer;
    heard.thenAccept(it -> onAnswer(asked.id(), node, it));
    after(
        Duration.ofSeconds(10).toNanos(),
        () -> {
          if (answer.complete(HealthAnswer.unless(List.of("no answer")))
              && !isOver(asked.id(), life)) {
            fail("L7", asked.id() + " does not say whether " + node + " may stop");
          }
        });
  }

  private void onAnswer(NodeId asked, NodeId node, HealthAnswer answer) {
    trace().record(asked.value(), "may " + node + " stop", answer);
    coverage().count(answer.isYes() ? YES : NO, 1);
    if (answer.isYes()) {
      safeStops.granted(node, connected());
    }
    after(
        answer.isYes() ? upTo(random.nextBoolean() ? 10 : 14_000).toNanos() : 0,
        () -> {
          if (answer.isYes()) {
            stopped.add(node);
            node(node).crash(Loss.NOTHING);
          }
          busyOperators--;
        });
  }

  /** L9. */
  private void requireWrites(ActorNode<NodeId> victim, Fault fault) {
    Set<String> waiting = new TreeSet<>();
    long dueNanos = time().nowNanos() + SERVES.toNanos();
    ActorNode<NodeId> client =
        running().stream().filter(node -> !node.equals(victim)).findFirst().orElse(victim);
    for (int shard = 0; shard < SHARDS; shard++) {
      String name = "shard-" + shard;
      waiting.add(name);
      write(client, shard, () -> waiting.remove(name));
    }
    waiting.add("ring");
    repeat(() -> admin(client).admit(new NodeId("nobody")), () -> waiting.remove("ring"));
    await("time stands still", () -> waiting.isEmpty() || time().nowNanos() > dueNanos);
    if (!waiting.isEmpty()) {
      throw new InvariantViolation(
          "L9",
          "it was called safe to stop %s while %s is %s, but %s take no write"
              .formatted(stopped, victim.id(), fault, waiting));
    }
  }

  private void write(ActorNode<NodeId> node, int shard, Runnable done) {
    NodeProcess process = NodeProcess.of(node);
    process
        .shards()
        .ifPresent(
            it -> StateWriter.writeTo(process, it, shard, () -> "id-" + ++lastId).thenRun(done));
  }

  private void untilDone(
      Function<ShardingAdmin, CompletionStage<? extends AdminResult<?>>> change) {
    boolean[] isDone = new boolean[1];
    repeat(() -> change.apply(admin(anyRunning())), () -> isDone[0] = true);
    await("an operator's change is not done", () -> isDone[0]);
  }

  private void repeat(Supplier<CompletionStage<? extends AdminResult<?>>> change, Runnable done) {
    change
        .get()
        .thenAccept(result -> {
          if (result instanceof AdminResult.Done) {
            done.run();
          } else {
            after(Duration.ofMillis(500).toNanos(), () -> repeat(change, done));
          }
        });
  }

  private void awaitHealth() {
    for (int second = 0; !complaints().isEmpty() || !isSettled(); second++) {
      if (second > 90) {
        throw new InvariantViolation("L2", "all is mended, and still " + complaints());
      }
      pass(Duration.ofSeconds(1));
    }
  }

  private boolean isSettled() {
    return placements().size() == all().size()
        && placements().stream()
            .allMatch(now -> now.moves().isEmpty() && now.members().size() == all().size());
  }

  private static ShardingAdmin admin(ActorNode<NodeId> node) {
    return NodeProcess.of(node).admin();
  }

  private List<ActorNode<NodeId>> running() {
    return all().stream().filter(node -> node.life() != null).toList();
  }

  private List<NodeId> connected() {
    return running().stream()
        .map(ActorNode::id)
        .filter(it -> nodes().stream().anyMatch(other -> network().connects(it, other)))
        .toList();
  }

  private ActorNode<NodeId> anyRunning() {
    List<ActorNode<NodeId>> running = running();
    if (running.isEmpty()) {
      throw new InvariantViolation(
          "L9", "it was called safe to stop " + stopped + ", the last nodes");
    }
    return running.get(random.nextInt(running.size()));
  }

  private Duration upTo(int millis) {
    return Duration.ofMillis(random.nextInt(millis));
  }
}
