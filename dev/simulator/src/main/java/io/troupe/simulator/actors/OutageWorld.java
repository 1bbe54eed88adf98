package io.troupe.simulator.actors;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.spi.Feature;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Erase;
import io.troupe.sharding.internal.proto.store.EraseEntity;
import io.troupe.simulator.InvariantViolation;
import io.troupe.simulator.Loss;
import io.troupe.simulator.Recipe;
import io.troupe.simulator.Seed;
import io.troupe.simulator.actors.StoreScenario.Outage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A sharded store that {@link StoreFault}s can strike, in outages that the simulation begins. */
abstract class OutageWorld extends ActorWorld<NodeId> {
  private final RandomGenerator random;
  private final Map<NodeId, Duration> clockErrors = new HashMap<>();
  private final List<BiFunction<NodeProcess, Parcel, Optional<Parcel>>> filters = new ArrayList<>();
  private long latestTimeOfDayMillis;
  private int latePercent;
  private Duration longestDelay = Duration.ZERO;
  private int lateRequests;
  private @Nullable NodeId deaf;

  OutageWorld(Setup setup, Optional<Appendable> traceSink) {
    super(setup, traceSink);
    this.random = new Seed(setup.recipe().seed()).stream("store");
  }

  /**
   * Returns the setup of a run with the nodes and the short faults of a scenario.
   *
   * @param settings the resource with what the scenario does not set
   */
  static Setup setupOf(TransferScenario scenario, String settings) {
    ActorScenario first = scenario.first();
    return new Setup(
        Recipe.of(first.recipe().seed()),
        scenario,
        first.nodes(),
        EntitySimulation.target(first),
        first.horizonNanos(),
        first.plan(),
        first.settings().withFallback(ConfigFactory.parseResources(ActorWorld.class, settings)));
  }

  /** Has all nodes run and hold shards again, after the short faults. */
  final void bringAllBack(ShardOperator operator) {
    all().forEach(ActorNode::replaceLostDisk);
    await("a node is not taken in again", () -> !operator.isBusy());
    pass(Duration.ofSeconds(1));
    all().forEach(ActorNode::restart); // those whose replicas have stopped for good
    operator.admitAll();
  }

  /** An empty cluster that awaits a restore takes the place of this one, on the same nodes. */
  final void replaceCluster(int shards) {
    all().forEach(node -> node.crash(Loss.EVERYTHING));
    pass(Duration.ofSeconds(10));
    forgetTerms();
    for (ActorNode<NodeId> node : all()) {
      node.wipe();
      node.configure(
          ConfigFactory.parseString(
              "troupe.sharding { await-restore = on, shards = " + shards + "}"));
      node.restart();
    }
  }

  final RandomGenerator random() {
    return random;
  }

  /** Lets the faults of an outage begin, and returns what ends them. */
  final Runnable strike(Outage outage) {
    trace().record("-", "fault", outage);
    outage.faults().forEach(fault -> coverage().count(fault.getClass().getSimpleName(), 1));
    List<Runnable> ends = outage.faults().stream().map(fault -> fault.strike(this)).toList();
    return () -> {
      trace().record("-", "heal", outage);
      ends.forEach(Runnable::run);
    };
  }

  /** Idle nodes cost most of a run's time, so their clocks may leap over most of a minute. */
  final void passMinutes(long minutes, boolean skipsTime) {
    Duration skipped = Duration.ofSeconds(skipsTime ? 58 : 0);
    for (int minute = 0; minute < minutes; minute++) {
      all().forEach(node -> node.clock().freeze());
      pass(skipped);
      all().forEach(node -> node.clock().jump(skipped.toNanos()));
      all().forEach(node -> node.clock().thaw());
      pass(Duration.ofMinutes(1).minus(skipped));
    }
  }

  /** Holds back so many of the messages that carry a write to a leader. */
  final void delayRequests(int percent, Duration longest) {
    latePercent = percent;
    longestDelay = longest;
  }

  /** Loses all parcels to a node, until the result is run. */
  final Runnable deafen(NodeId node) {
    deaf = node;
    return () -> deaf = null;
  }

  final void awaitLateRequests() {
    await("requests are still on their way", () -> lateRequests == 0);
  }

  /** Gives the network only what {@code filter} leaves of each parcel. Returns what ends that. */
  final Runnable filter(BiFunction<NodeProcess, Parcel, Optional<Parcel>> filter) {
    filters.add(filter);
    return () -> filters.remove(filter);
  }

  @Override
  final void post(NodeId from, NodeId to, Parcel parcel) {
    Optional<Parcel> rest = to.equals(deaf) ? Optional.empty() : Optional.of(parcel);
    for (var filter : filters) {
      rest = rest.flatMap(it -> filter.apply(NodeProcess.of(node(from)), it));
    }
    rest.ifPresent(it -> postOrHoldBack(from, to, it));
  }

  private void postOrHoldBack(NodeId from, NodeId to, Parcel parcel) {
    if (latePercent == 0 || !parcel.hasWrite() || random.nextInt(100) >= latePercent) {
      super.post(from, to, parcel);
      return;
    }
    lateRequests++;
    trace().record(from.value(), "held back", "a request to " + to);
    time()
        .after(
            random.nextLong(longestDelay.toNanos()),
            () -> {
              lateRequests--;
              count(StoreCase.REQUEST_ARRIVED_LATE);
              trace().record(from.value(), "let go", "a request to " + to);
              super.post(from, to, parcel);
            });
  }

  final void setTimeOfDayError(int node, Duration error) {
    latestTimeOfDayMillis = latestTimeOfDayMillis();
    clockErrors.put(nodes().get(node), error);
  }

  final boolean hasWrongTimeOfDay(NodeId node) {
    return !clockErrors.getOrDefault(node, Duration.ZERO).isZero();
  }

  /** Returns the latest time of day that any node has had so far. */
  final long latestTimeOfDayMillis() {
    return nodes().stream()
        .mapToLong(this::timeOfDayMillis)
        .reduce(latestTimeOfDayMillis, Math::max);
  }

  @Override
  final Duration timeOfDayAhead(NodeId node) {
    return clockErrors.getOrDefault(node, Duration.ZERO);
  }

  /** Returns the process of a node that has not crashed. It may be paused. */
  final NodeProcess anyProcess(RandomGenerator choice) {
    List<ActorNode<NodeId>> running = all().stream().filter(node -> node.life() != null).toList();
    return NodeProcess.of(running.get(choice.nextInt(running.size())));
  }

  /** Asks again after a failure, as a view may still be built. */
  final <T> T answerOf(RandomGenerator choice, Function<NodeProcess, CompletionStage<T>> read) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    for (int attempt = 0; attempt < 20; attempt++) {
      CompletableFuture<T> next =
          CompletableFuture.completedFuture(anyProcess(choice)).thenCompose(read);
      await("a read does not end", next::isDone);
      answer = next;
      if (!answer.isCompletedExceptionally()) {
        return answer.join();
      }
      pass(Duration.ofSeconds(1));
    }
    throw new InvariantViolation("L2", "a read keeps failing: " + answer);
  }

  /** Sends the commands of an erasure. The entity may be started again afterwards. */
  final void sendErasure(NodeProcess process, String id, Enum<?> whenDone) {
    EraseEntity.Builder entity =
        EraseEntity.newBuilder()
            .setType(id.substring(0, id.indexOf('|')))
            .setEntityId(TransferAccount.entityIdOf(id));
    Command stop = Command.newBuilder().setEraseEntity(entity).build();
    Command erase = Command.newBuilder().setErase(Erase.newBuilder().setPersistenceId(id)).build();
    StoreNode.get(process.system())
        .shards()
        .placedNow()
        .map(shards -> shards.of(id))
        .filter(shard -> shard.supports(Feature.ROWS))
        .ifPresent(
            shard ->
                shard
                    .write(stop)
                    .thenCompose(stopped -> shard.write(erase))
                    .thenRun(() -> count(whenDone)));
  }

  /** Counts what must happen sometimes under its name. */
  final void count(Enum<?> what) {
    coverage().count(what.name(), 1);
  }
}
