package io.troupe.sharding.conformance;

import static io.troupe.testkit.multijvm.Waiting.get;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.sharding.ClassicReplicatedSharding;
import io.troupe.sharding.ReplicatedDaemonProcess;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.sharding.typed.ClusterShardingSettings;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.sharding.typed.javadsl.ShardedDaemonProcess;

/**
 * One run of a case, on Cluster Sharding or on Troupe. The case sends from the first node; with
 * three nodes most entities run on another, so messages must be {@code Serializable}.
 */
final class Run implements AutoCloseable {
  static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** Longer than a lease lasts. */
  private static final Duration IDLE_TIME = Duration.ofSeconds(1);

  private static final AtomicInteger RUNS = new AtomicInteger();

  private final Contender cluster;
  private final Variant variant;
  private final String name;
  private final CompletableFuture<?> writers;
  private volatile boolean isOver;
  private List<ActorSystem<?>> ownSystems = List.of();

  Run(Contender cluster, Variant variant, String caseName) {
    this.cluster = cluster;
    this.variant = variant;
    this.name = caseName.substring(0, Math.min(30, caseName.length())) + RUNS.incrementAndGet();
    this.writers = Cases.inThread(this::keepShardsBusy);
  }

  private boolean keepShardsBusy() {
    while (variant.isBusy && !isOver) {
      Writers.writeOnce(sharding());
    }
    return true;
  }

  /** Returns a name for an entity type that no other run uses. */
  String typeName() {
    return name;
  }

  /** Returns the key of that name. */
  <M> EntityTypeKey<M> typeKey(Class<M> messages) {
    return EntityTypeKey.create(messages, name);
  }

  /** Starts a type on all nodes, and returns the region of the first. */
  <M, E> ActorRef<E> init(Entity<M, E> entity) {
    return onEachNode(system -> sharding(system).init(entity)).get(0);
  }

  <T> List<T> onEachNode(Function<ActorSystem<?>, T> action) {
    return systems().stream().map(action).toList();
  }

  <M> EntityRef<M> entity(EntityTypeKey<M> type, String id) {
    return sharding().entityRefFor(type, id);
  }

  /** Returns the settings for a type, with these keys of {@code pekko.cluster.sharding} changed. */
  ClusterShardingSettings settings(String changes) {
    return ClusterShardingSettings.fromConfig(shardingConfig(changes));
  }

  Config shardingConfig(String changes) {
    return ConfigFactory.parseString(changes)
        .withFallback(system().settings().config().getConfig("pekko.cluster.sharding"));
  }

  <T> TestProbe<T> probe() {
    return TestProbe.create(system());
  }

  /** In the idle variants, lets so much time pass that the shards are idle. */
  void pause() {
    if (!variant.isBusy) {
      probe().expectNoMessage(IDLE_TIME);
    }
  }

  ClusterSharding sharding() {
    return sharding(system());
  }

  ClusterSharding sharding(ActorSystem<?> system) {
    return cluster.sharding(system);
  }

  org.apache.pekko.cluster.sharding.ClusterSharding classic(ActorSystem<?> system) {
    return cluster.needsTheLine(system)
        ? ClassicReplicatedSharding.get(system)
        : org.apache.pekko.cluster.sharding.ClusterSharding.get(system);
  }

  ShardedDaemonProcess daemons(ActorSystem<?> system) {
    return cluster.needsTheLine(system)
        ? ReplicatedDaemonProcess.get(system)
        : ShardedDaemonProcess.get(system);
  }

  ActorSystem<?> system() {
    return systems().get(0);
  }

  List<ActorSystem<?>> systems() {
    return cluster.systems();
  }

  /** For what a declared difference asserts. */
  boolean isTroupe() {
    return cluster.isTroupe;
  }

  /**
   * Continues on a new cluster of the same kind and size, whose shards are idle: for a case that
   * needs other settings or ends a node. That takes seconds, so mark it {@link Case#soak}.
   */
  <T> T onOwnNodes(String settings, Function<Run, T> rest) {
    return onOwnNodes(variant.nodes, node -> settings, rest);
  }

  /** Does the same with a number of nodes, and the settings of each. */
  <T> T onOwnNodes(int nodes, IntFunction<String> settings, Function<Run, T> rest) {
    return on(new Contender(cluster.isTroupe, nodes, false, settings), rest);
  }

  /** Continues on nodes without the switch, where Pekko's own extension exists beside Troupe's. */
  <T> T withoutSwitch(Function<Run, T> rest) {
    return isTroupe() ? onOwnNodes("troupe.sharding.switch.enabled = off", rest) : rest.apply(this);
  }

  /** Continues on three new nodes that can be {@link #cutOff}. No node can be added to them. */
  <T> T onThreeNodesWithProxies(String settings, Function<Run, T> rest) {
    return on(new Contender(cluster.isTroupe, 3, true, node -> settings), rest);
  }

  private <T> T on(Contender own, Function<Run, T> rest) {
    Variant idle = own.systems().size() == 1 ? Variant.ONE_IDLE : Variant.THREE_IDLE;
    try (own;
        Run run = new Run(own, idle, name)) {
      T observed = rest.apply(run);
      ownSystems = own.systems();
      return observed;
    }
  }

  /** Returns the nodes on which the case has run last. */
  List<ActorSystem<?>> lastSystems() {
    return ownSystems.isEmpty() ? systems() : ownSystems;
  }

  /** Adds a node that holds none of Troupe's shards. Only within {@link #onOwnNodes}. */
  ActorSystem<?> startNodeWithoutShards(String settings) {
    return cluster.startNodeWithoutShards(settings);
  }

  /** Adds a node without waiting for it to join. Only within {@link #onOwnNodes}. */
  ActorSystem<?> startNodeOutsideTheCluster(String settings) {
    return cluster.startOnAnyPort(settings);
  }

  /** Ends a node by its coordinated shutdown. Only within {@link #onOwnNodes}. */
  void stop(int node) {
    cluster.stop(node);
  }

  /** Starts a node that was stopped, with no entity type but that of {@link Writers}. */
  ActorSystem<?> startAgain(int node) {
    return cluster.startAgain(node);
  }

  /** Blocks all traffic to and from a node. Only within {@link #onThreeNodesWithProxies}. */
  void cutOff(Address node) {
    cluster.cutOff(node);
  }

  @Override
  public void close() {
    isOver = true;
    get(writers);
  }
}
