package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.Troupe;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.internal.base.pekko.UnreachableMembers;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.spi.NodeHealth;
import io.troupe.testkit.multijvm.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.Extension;
import org.apache.pekko.actor.typed.ExtensionId;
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
@Tag("full")
class PekkoClusterTest {

  private static final Duration LONGER_THAN_TIMEOUTS = Duration.ofSeconds(5);
  private static final Duration FOUR_ROUNDS = Duration.ofSeconds(2);
  private static final String NO_SEEDS = "pekko.cluster.seed-nodes = []\n";

  /** No other class has this name, so the warnings of its threads are from these tests. */
  private static final String SYSTEM = "pekkoCluster";

  private static final List<String> NODES = List.of("node-1", "node-2", "node-3");

  private static final String SETTINGS =
      """
      pekko.cluster.downing-provider-class = io.troupe.sharding.spi.TroupeDowningProvider
      troupe.sharding { shards = 2, down-after = 3s }
      """;

  /** An address that is no seed node's. */
  private final Address elsewhere =
      new Address("pekko", SYSTEM, "127.0.0.1", FreePorts.take(1).get(0));

  private final Set<String> singletons = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean ranTwice = new AtomicBoolean();
  private String settings = "";
  private Rig cluster;

  @TempDir Path directory;

  @AfterEach
  void stopAll() {
    cluster.close();
  }

  @Test
  void a_singleton_that_is_cut_off_ends_before_it_starts_again_and_the_other_nodes_stay() {
    settings = "pekko.remote.artery.advanced.test-mode = on, troupe.gateway.direct.enabled = off";
    found();
    NODES.forEach(this::initSingleton);
    until("the singleton runs", () -> singletons.equals(Set.of("node-1")));

    cutArtery("node-1");

    until("the singleton has moved", () -> !singletons.isEmpty() && !singletons.contains("node-1"));
    assertThat(ranTwice).isFalse();
    get(cluster.system("node-1").getWhenTerminated());
    awaitOneCluster();
    assertThat(deposit("node-2")).isEqualTo(2);
  }

  @Test
  void the_survivor_of_three_stays_and_one_that_returns_joins_it_at_its_address_or_another() {
    found();
    cluster.kill("node-2");
    cluster.kill("node-3");
    until("two are unreachable", () -> pekko("node-1").state().getUnreachable().size() == 2);
    probe().expectNoMessage(LONGER_THAN_TIMEOUTS);
    assertThat(pekko("node-1").isTerminated()).isFalse();
    untilAsserted(() ->
        assertThat(problems("node-1"))
            .anyMatch(line -> line.contains("node-2 and node-3 are down"))
            .anyMatch(line -> line.contains("`troupe recover`")));

    start("node-2");
    awaitOneCluster();
    startElsewhere("node-3");
    awaitOneCluster();

    assertThat(deposit("node-3")).isEqualTo(2);
  }

  @Test
  void a_member_that_quarantines_the_others_ends_alone() {
    foundAndRunRounds();

    quarantine("node-3", "node-1");
    quarantine("node-3", "node-2");

    get(cluster.system("node-3").getWhenTerminated());
    awaitOneCluster();
    assertThat(deposit("node-1")).isEqualTo(2);
  }

  @Test
  void a_member_that_one_other_has_quarantined_ends_as_the_store_can_do_without_it() {
    foundAndRunRounds();

    quarantine("node-2", "node-1");

    get(cluster.system("node-1").getWhenTerminated());
    awaitOneCluster();
    assertThat(deposit("node-2")).isEqualTo(2);
  }

  @Test
  void a_node_in_quarantine_stays_while_the_third_is_dead_and_then_ends_without_a_false_alarm() {
    foundAndRunRounds();
    try (LoggedWarnings log = new LoggedWarnings(SYSTEM)) {
      cluster.kill("node-3");
      quarantine("node-2", "node-1");
      untilAsserted(
          () -> assertThat(problems("node-2")).anyMatch(line -> line.contains("away first")));
      assertThat(deposit("node-1")).isEqualTo(2);

      start("node-3");

      get(cluster.system("node-1").getWhenTerminated());
      assertThat(log.lines())
          .anyMatch(line -> line.contains("downs itself"))
          .noneMatch(line -> line.contains("not safe"));
    }
  }

  @Test
  void a_member_is_reachable_again_when_the_one_that_quarantined_it_is_gone() {
    settings = "troupe.sharding.down-after = 1h";
    found();
    quarantine("node-3", "node-1");
    until("the gossip has spread", () -> !pekko("node-2").state().getUnreachable().isEmpty());
    Address gone = pekko("node-3").selfAddress();

    cluster.kill("node-3");
    pekko("node-2").down(gone);

    awaitOneCluster();
    assertThat(pekko("node-2").state().getUnreachable()).as("Pekko's own view").isNotEmpty();
  }

  @Test
  void without_artery_a_node_stays_and_entities_answer_over_the_direct_connections() {
    settings = "pekko.remote.artery.advanced.test-mode = on";
    found();

    cutArtery("node-1");

    long balance = 1;
    for (int round = 0; round < 4; round++) {
      for (String node : cluster.running()) {
        assertThat(deposit(node)).isEqualTo(++balance);
      }
      probe().expectNoMessage(LONGER_THAN_TIMEOUTS);
    }
    assertThat(pekko("node-2").state().getUnreachable()).isNotEmpty();
    assertThat(upMembers("node-2")).hasSize(3);
    untilAsserted(() ->
        assertThat(problems("node-2"))
            .anyMatch(line -> line.startsWith("node node-2 reaches [node-1], but not through"))
            .anyMatch(line -> line.startsWith("node node-1 says: node node-1 reaches"))
            .noneMatch(line -> line.contains("does not say")));
  }

  @Test
  void a_former_address_is_removed_without_waiting() {
    settings = "troupe.sharding.down-after = 1h";
    found();

    cluster.kill("node-3");
    startElsewhere("node-3");

    awaitOneCluster();
  }

  @Test
  void a_restarted_first_seed_node_waits_for_its_peers_and_a_stopped_cluster_starts_again() {
    settings = "pekko.cluster.downing-provider-class = \"\"\n";
    found();
    NODES.forEach(cluster::kill);

    start("node-1");
    probe().expectNoMessage(LONGER_THAN_TIMEOUTS);
    assertThat(upMembers("node-1")).isEmpty();
    start("node-2");

    awaitOneCluster();
    assertThat(deposit("node-1")).isEqualTo(2);
  }

  /** Another library, whose start outlasts Pekko's {@code seed-node-timeout}. */
  public static final class SlowExtension extends ExtensionId<Extension> {
    public static SlowExtension getInstance() {
      return new SlowExtension();
    }

    @Override
    public Extension createExtension(ActorSystem<?> system) {
      TestProbe.create(system).expectNoMessage(LONGER_THAN_TIMEOUTS);
      return new Extension() {};
    }
  }

  @Test
  void a_restarted_first_seed_node_forms_no_cluster_while_other_libraries_start() {
    settings = "pekko.cluster.downing-provider-class = \"\"\n";
    found();
    NODES.forEach(cluster::kill);

    settings +=
        "pekko.actor.typed.library-extensions = [\"%s\", \"%s\"]"
            .formatted(SlowExtension.class.getName(), Troupe.Id.class.getName());
    start("node-1");

    assertThat(upMembers("node-1")).isEmpty();
  }

  @Test
  void a_restarted_first_seed_node_joins_peers_that_are_no_seed_nodes() {
    found();
    cluster.kill("node-1");

    settings =
        "pekko.cluster.seed-nodes = [\"%s\", \"%s\"]"
            .formatted(cluster.address("node-1"), elsewhere);
    start("node-1");

    awaitOneCluster();
  }

  /** Cluster Bootstrap sets no seed nodes, and joins by a call. */
  @Test
  void without_seed_nodes_a_restarted_node_joins_its_peers_and_a_second_cluster_is_a_problem() {
    found();
    cluster.kill("node-1");
    settings = NO_SEEDS;
    start("node-1");
    awaitOneCluster();

    cluster.kill("node-1");
    settings =
        "pekko.cluster.seed-nodes = [\"%s\"], troupe.gateway.contact-points = [\"%s\", \"%s\"]"
            .formatted(elsewhere, cluster.address("node-2"), cluster.address("node-3"));
    startElsewhere("node-1");

    for (String node : List.of("node-1", "node-2")) {
      untilAsserted(
          () -> assertThat(problems(node)).anyMatch(line -> line.contains("two Pekko Clusters")));
    }
  }

  @Test
  void a_node_without_an_id_and_without_auto_start_joins_before_its_store_starts() {
    cluster = Rig.of(2, directory).settings(NodeSettings.UNNAMED).start();
    cluster.kill("node-2");

    start("node-2");

    awaitOneCluster();
    assertThat(ReplicaHost.get(cluster.system("node-2")).self()).isEmpty();
  }

  private List<String> problems(String node) {
    return StoreNode.get(cluster.system(node)).health().now().orElseThrow().problems();
  }

  private void found() {
    cluster =
        Rig.of(3, directory).settings(SETTINGS).systemName(SYSTEM).onStart(Accounts::init).build();
    NODES.forEach(this::start);
    awaitOneCluster();
    assertThat(deposit("node-1")).isEqualTo(1);
    cluster.awaitReady();
    // A quarantine ends a node only if that node last knew the replicas of the others to count.
    until(
        "each node has seen that all replicas count",
        () ->
            cluster.systems().stream()
                .flatMap(system -> StoreNode.get(system).health().nodes().stream())
                .allMatch(
                    node -> node.state() == NodeHealth.State.READY && node.notCounting() == 0));
  }

  /**
   * The downing provider learns which node a member is in a round in which the member is reachable.
   * The store can be ready as soon as the members have joined, and so before any such round.
   */
  private void foundAndRunRounds() {
    found();
    probe().expectNoMessage(FOUR_ROUNDS);
    awaitOneCluster();
  }

  private void start(String node) {
    cluster.startUnready(node, settings);
  }

  private void startElsewhere(String node) {
    cluster.startUnready(
        node, settings + "\npekko.remote.artery.canonical.port = " + elsewhere.port().get());
  }

  private RemoteActorRefProvider provider(String node) {
    return (RemoteActorRefProvider)
        ((ExtendedActorSystem) cluster.system(node).classicSystem()).provider();
  }

  private void quarantine(String by, String node) {
    long uid = pekko(node).selfUniqueAddress().longUid();
    provider(by).quarantine(cluster.address(node), Option.apply(uid), "a test");
  }

  private void cutArtery(String node) {
    NODES.stream()
        .filter(other -> !other.equals(node))
        .forEach(other -> DownedNodeTest.cutArtery(cluster, node, other));
  }

  private void initSingleton(String node) {
    Behavior<String> singleton =
        Behaviors.setup(context -> {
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
    ClusterSingleton.get(cluster.system(node)).init(SingletonActor.of(singleton, "only"));
  }

  private void awaitOneCluster() {
    List<Address> running =
        cluster.running().stream().map(node -> pekko(node).selfAddress()).toList();
    for (String node : cluster.running()) {
      untilAsserted(() -> {
        assertThat(upMembers(node)).containsExactlyInAnyOrderElementsOf(running);
        assertThat(pekko(node).state().getMembers()).hasSameSizeAs(running);
        assertThat(UnreachableMembers.of(pekko(node), pekko(node).state())).isEmpty();
      });
    }
  }

  private List<Address> upMembers(String node) {
    return StreamSupport.stream(pekko(node).state().getMembers().spliterator(), false)
        .filter(member -> member.status().equals(MemberStatus.up()))
        .map(Member::address)
        .toList();
  }

  private long deposit(String node) {
    return Accounts.deposit(cluster.system(node), "anna", 1);
  }

  private TestProbe<Object> probe() {
    return TestProbe.create(cluster.systems().get(0));
  }

  private Cluster pekko(String node) {
    return Cluster.get(cluster.system(node).classicSystem());
  }
}
