package io.troupe.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.testkit.multijvm.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.ClusterSingleton;
import org.apache.pekko.cluster.typed.SingletonActor;
import org.apache.pekko.remote.RemoteActorRefProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import scala.Option;

/** Pekko Cluster beside a store on three nodes, which die without leaving it. */
@Tag("soak")
class PekkoClusterTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration LONGER_THAN_TIMEOUTS = Duration.ofSeconds(5);
  private static final String NO_SEEDS = "pekko.cluster.seed-nodes = []\n";

  private final List<Integer> ports = FreePorts.take(5);
  private final NavigableMap<Integer, ActorSystem<Void>> systems = new TreeMap<>();
  private final Set<Integer> singletons = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean ranTwice = new AtomicBoolean();
  private String settings = "";

  @TempDir Path directory;

  @AfterEach
  void stopAll() {
    systems.values().forEach(ActorSystem::terminate);
    systems.values().forEach(system -> Nodes.get(system.getWhenTerminated()));
  }

  @Test
  void a_singleton_that_is_cut_off_ends_before_it_starts_again_and_the_other_nodes_stay() {
    settings = "pekko.remote.artery.advanced.test-mode = on, troupe.gateway.direct.enabled = off";
    found();
    systems.forEach(this::initSingleton);
    await(() -> singletons.equals(Set.of(0)));

    cutOff(0);

    await(() -> !singletons.isEmpty() && !singletons.contains(0));
    assertThat(ranTwice).isFalse();
    Nodes.get(systems.remove(0).getWhenTerminated());
    awaitOneCluster();
    assertThat(deposit(1)).isEqualTo(2);
  }

  @Test
  void the_survivor_of_three_stays_and_one_that_returns_joins_it_at_its_address_or_another() {
    found();
    kill(1);
    kill(2);
    await(() -> cluster(0).state().getUnreachable().size() == 2);
    probe().expectNoMessage(LONGER_THAN_TIMEOUTS);
    assertThat(cluster(0).isTerminated()).isFalse();

    start(1, 1);
    awaitOneCluster();
    start(2, 3);
    awaitOneCluster();

    assertThat(deposit(2)).isEqualTo(2);
  }

  @Test
  void a_member_that_quarantines_the_others_ends_alone() {
    found();

    quarantine(2, 0);
    quarantine(2, 1);

    Nodes.get(systems.remove(2).getWhenTerminated());
    awaitOneCluster();
    assertThat(deposit(0)).isEqualTo(2);
  }

  @Test
  void a_member_that_one_other_has_quarantined_ends_as_the_store_can_do_without_it() {
    found();

    quarantine(1, 0);

    Nodes.get(systems.remove(0).getWhenTerminated());
    awaitOneCluster();
    assertThat(deposit(1)).isEqualTo(2);
  }

  @Test
  void without_artery_a_node_stays_and_entities_answer_over_the_direct_connections() {
    settings = "pekko.remote.artery.advanced.test-mode = on";
    found();

    cutOff(0);

    long balance = 1;
    for (int round = 0; round < 4; round++) {
      for (int node : systems.keySet()) {
        assertThat(deposit(node)).isEqualTo(++balance);
      }
      probe().expectNoMessage(LONGER_THAN_TIMEOUTS);
    }
    assertThat(cluster(1).state().getUnreachable()).isNotEmpty();
    assertThat(upMembers(1)).hasSize(3);
  }

  @Test
  void a_former_address_is_removed_without_waiting() {
    settings = "troupe.sharding.down-after = 1h";
    found();

    kill(2);
    start(2, 3);

    awaitOneCluster();
  }

  @Test
  void a_restarted_first_seed_node_waits_for_its_peers_and_a_stopped_cluster_starts_again() {
    settings = "pekko.cluster.downing-provider-class = \"\"\n";
    found();
    List.of(0, 1, 2).forEach(this::kill);

    start(0, 0);
    probe().expectNoMessage(LONGER_THAN_TIMEOUTS);
    assertThat(upMembers(0)).isEmpty();
    start(1, 1);

    awaitOneCluster();
    assertThat(deposit(0)).isEqualTo(2);
  }

  @Test
  void a_restarted_first_seed_node_joins_peers_that_are_no_seed_nodes() {
    found();
    kill(0);

    settings = "pekko.cluster.seed-nodes = [\"%s\", \"%s\"]".formatted(address(0), address(4));
    start(0, 0);

    awaitOneCluster();
  }

  /** Cluster Bootstrap sets no seed nodes, and joins by a call. */
  @Test
  void without_seed_nodes_a_restarted_node_joins_its_peers_and_a_second_cluster_is_a_problem() {
    found();
    kill(0);
    settings = NO_SEEDS;
    start(0, 0);
    awaitOneCluster();

    kill(0);
    settings =
        "pekko.cluster.seed-nodes = [\"%s\"], troupe.gateway.contact-points = [\"%s\", \"%s\"]"
            .formatted(address(4), address(1), address(2));
    start(0, 4);

    for (int node : List.of(0, 1)) {
      awaitAssert(
          () -> assertThat(problems(node)).anyMatch(line -> line.contains("two Pekko Clusters")));
    }
  }

  private List<String> problems(int node) {
    return StoreNode.get(systems.get(node)).health().now().orElseThrow().problems();
  }

  private void found() {
    List.of(0, 1, 2).forEach(node -> start(node, node));
    awaitOneCluster();
    assertThat(deposit(0)).isEqualTo(1);
    await(
        () ->
            systems.values().stream()
                .allMatch(system -> ReplicaHost.get(system).compatibility().level() >= 3));
  }

  private void start(int node, int port) {
    String config =
        """
        pekko.actor { provider = cluster, allow-java-serialization = on }
        pekko.coordinated-shutdown { run-by-actor-system-terminate = off, run-by-jvm-shutdown-hook = off }
        pekko.remote.artery.canonical { hostname = "127.0.0.1", port = %d }
        pekko.remote.artery.advanced { outbound-restart-backoff = 100ms, outbound-max-restarts = 1000000 }
        pekko.cluster {
          downing-provider-class = io.troupe.sharding.spi.TroupeDowningProvider
          seed-nodes = ["%s", "%s", "%s"]
          seed-node-timeout = 1s, retry-unsuccessful-join-after = 1s, jmx.enabled = off
          gossip-interval = 100ms, leader-actions-interval = 100ms
        }
        pekko.persistence.journal.plugin = troupe.sharding.journal
        pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
        troupe { node-id = node-%d, data-dir = "%s" }
        troupe.sharding { founding-nodes = [node-0, node-1, node-2], shards = 2, down-after = 3s }
        %s
        """
            .formatted(
                ports.get(port),
                address(0),
                address(1),
                address(2),
                node,
                directory.resolve("node-" + node),
                settings);
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(),
            "members",
            ConfigFactory.parseString(config).withFallback(ConfigFactory.load()));
    systems.put(node, system);
    ReplicatedSharding.get(system).init(Account.entity());
  }

  private void kill(int node) {
    ActorSystem<Void> system = systems.remove(node);
    system.terminate();
    Nodes.get(system.getWhenTerminated());
  }

  private RemoteActorRefProvider provider(int node) {
    return (RemoteActorRefProvider)
        ((ExtendedActorSystem) systems.get(node).classicSystem()).provider();
  }

  private void quarantine(int by, int node) {
    long uid = cluster(node).selfUniqueAddress().longUid();
    provider(by).quarantine(address(node), Option.apply(uid), "a test");
  }

  @SuppressWarnings("deprecation") // Artery takes the command of classic remoting
  private void cutOff(int node) {
    for (int other : List.of((node + 1) % 3, (node + 2) % 3)) {
      var unused =
          provider(node)
              .transport()
              .managementCommand(
                  new org.apache.pekko.remote.transport.ThrottlerTransportAdapter.SetThrottle(
                      address(other),
                      org.apache.pekko.remote.transport.ThrottlerTransportAdapter.bothDirection(),
                      org.apache.pekko.remote.transport.ThrottlerTransportAdapter
                          .blackholeThrottleMode()));
    }
  }

  private void initSingleton(int node, ActorSystem<?> system) {
    Behavior<String> singleton =
        Behaviors.setup(
            context -> {
              singletons.add(node);
              ranTwice.compareAndSet(false, singletons.size() > 1);
              return Behaviors.receive(String.class)
                  .onSignal(
                      PostStop.class,
                      stop -> {
                        singletons.remove(node);
                        return Behaviors.same();
                      })
                  .build();
            });
    ClusterSingleton.get(system).init(SingletonActor.of(singleton, "only"));
  }

  private void awaitOneCluster() {
    List<Address> running =
        systems.keySet().stream().map(node -> cluster(node).selfAddress()).toList();
    for (int node : systems.keySet()) {
      awaitAssert(
          () -> {
            assertThat(upMembers(node)).containsExactlyInAnyOrderElementsOf(running);
            assertThat(cluster(node).state().getMembers()).hasSameSizeAs(running);
            assertThat(cluster(node).state().getUnreachable()).isEmpty();
          });
    }
  }

  private List<Address> upMembers(int node) {
    return StreamSupport.stream(cluster(node).state().getMembers().spliterator(), false)
        .filter(member -> member.status().equals(MemberStatus.up()))
        .map(Member::address)
        .toList();
  }

  private long deposit(int node) {
    return Nodes.ask(
        ReplicatedSharding.get(systems.get(node)).entityRefFor(Account.TYPE, "anna"),
        to -> new Account.Deposit(1, to));
  }

  private void await(BooleanSupplier condition) {
    awaitAssert(() -> assertThat(condition.getAsBoolean()).isTrue());
  }

  private void awaitAssert(Runnable assertion) {
    probe()
        .awaitAssert(
            LIMIT,
            () -> {
              assertion.run();
              return true;
            });
  }

  /** Of the last node, which no test cuts off. */
  private TestProbe<Object> probe() {
    return TestProbe.create(systems.lastEntry().getValue());
  }

  private Cluster cluster(int node) {
    return Cluster.get(systems.get(node).classicSystem());
  }

  private Address address(int port) {
    return new Address("pekko", "members", "127.0.0.1", ports.get(port));
  }
}
