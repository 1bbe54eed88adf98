package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.internal.cluster.bootstrap.LocalBootstrap;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.spi.NodeHealth;
import io.troupe.testkit.multijvm.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** All nodes have stopped, and some return at new addresses. The seed nodes are 1, 2 and 3. */
class ReturningMajorityTest {
  private static final Duration LONGER_THAN_THE_WAIT = Duration.ofSeconds(8);
  private static final String SETTINGS =
      """
      pekko.cluster.downing-provider-class = io.troupe.sharding.spi.TroupeDowningProvider
      troupe.sharding { shards = 2, down-after = 3s }
      """;

  enum Finding {
    SEED_NODES,
    BOOTSTRAP
  }

  private Finding finding = Finding.SEED_NODES;
  private boolean startsStoreAsMember;
  private String settings = "";
  private List<Integer> ports = FreePorts.take(5);
  private long balance;
  private Rig cluster;

  @TempDir Path directory;

  @BeforeEach
  void describe() {
    cluster = Rig.of(3, directory).settings(SETTINGS).build();
  }

  @AfterEach
  void stopAll() {
    cluster.close();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void two_of_three_come_back_without_the_first_which_joins_them_later(Finding finding) {
    this.finding = finding;
    found(1, 2, 3);
    killAndMoveAll();

    start(2, 3);
    awaitOneClusterThatServes();
    untilAsserted(() ->
        assertThat(StoreNode.get(system(2)).health().now().orElseThrow().problems().toString())
            .contains("node-1")
            .doesNotContain("node-3", "recover"));

    start(1);
    awaitOneClusterThatServes();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("soak")
  void an_application_may_start_the_store_only_when_it_is_a_member(Finding finding) {
    this.finding = finding;
    startsStoreAsMember = true;
    found(1, 2, 3);
    killAndMoveAll();

    start(2, 3);

    awaitOneClusterThatServes();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("soak")
  void a_node_with_an_empty_disk_makes_no_majority_and_forms_no_cluster(Finding finding) {
    this.finding = finding;
    found(1, 2, 3);
    killAndMoveAll();

    start(2);
    settings =
        "troupe { sharding.bootstrap = command, data-dir = \"%s\" }"
            .formatted(directory.resolve("empty"));
    start(1);
    assertNoCluster();

    settings = "";
    start(3);
    awaitOneClusterThatServes();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("soak")
  void after_growing_to_five_two_founders_are_too_few_and_any_three_nodes_will_do(Finding finding) {
    this.finding = finding;
    settings = "troupe.sharding.replicas = 5";
    found(1, 2, 3, 4, 5);
    // The only seed node that returns lacks an entry of the ring group, so it cannot lead.
    cluster.kill("node-3");
    awaitOneClusterThatServes();
    get(StoreNode.get(system(1)).ring().client().admit(new NodeId("nobody")));
    killAndMoveAll();

    start(1, 2);
    assertNoCluster();
    killAndMoveAll();

    start(3, 4, 5);
    awaitOneClusterThatServes();
  }

  @ParameterizedTest
  @EnumSource
  @Tag("soak")
  void after_shrinking_to_three_two_nodes_will_do_and_the_former_nodes_do_not_count(
      Finding finding) {
    this.finding = finding;
    settings = "troupe.sharding.shards = 7";
    found(1, 2, 3, 4, 5);
    cluster.stop("node-5");
    cluster.stop("node-4");
    awaitSettled();
    killAndMoveAll();

    start(1, 4, 5);
    assertNoCluster();
    killAndMoveAll();

    start(2, 3);
    awaitOneClusterThatServes();
  }

  @Test
  @Tag("soak")
  void a_member_that_was_cut_off_while_the_others_came_back_ends_and_then_joins_them()
      throws IOException {
    found(1, 2, 3);
    cluster.kill("node-2");
    cluster.kill("node-3");
    // With these files they would find the first node, and join its cluster.
    Files.delete(cluster.directory("node-2").resolve("peers"));
    Files.delete(cluster.directory("node-3").resolve("peers"));
    ports = FreePorts.take(5);
    start(2, 3);
    until("two have formed a cluster", () -> pekko(system(2)).state().members().size() == 2);

    ReplicaHost.get(system(2)).lookFor(system(1).address());
    ReplicaHost.get(system(3)).lookFor(system(1).address());

    get(system(1).getWhenTerminated());
    start(1);
    awaitOneClusterThatServes();
    assertThat(cluster.running()).hasSize(3);
  }

  private void found(int... nodes) {
    start(nodes);
    awaitOneClusterThatServes();
    awaitSettled();
  }

  private void awaitSettled() {
    int size = cluster.running().size();
    for (ActorSystem<?> system : cluster.systems()) {
      StoreNode store = StoreNode.get(system);
      untilAsserted(() -> {
        assertThat(store.ring().placement().orElseThrow().ringVoters()).hasSize(size);
        assertThat(store.ring().placement().orElseThrow().moves()).isEmpty();
        assertThat(store.health().nodes())
            .filteredOn(it -> it.state() == NodeHealth.State.READY && it.notCounting() == 0)
            .hasSize(size);
      });
    }
  }

  private void killAndMoveAll() {
    cluster.running().forEach(cluster::kill);
    ports = FreePorts.take(5);
  }

  private void start(int... nodes) {
    List<String> seeds =
        IntStream.range(0, finding == Finding.SEED_NODES ? 3 : 0)
            .mapToObj(i -> "\"pekko://test@127.0.0.1:" + ports.get(i) + "\"")
            .toList();
    for (int node : nodes) {
      ActorSystem<?> system =
          cluster.startUnready(
              "node-" + node,
              """
              pekko { remote.artery.canonical.port = %d, cluster.seed-nodes = %s }
              troupe.gateway.contact-points = []
              %s
              """
                  .formatted(ports.get(node - 1), seeds, settings));
      if (startsStoreAsMember) {
        pekko(system).registerOnMemberUp((Runnable) () -> Accounts.init(system));
      } else {
        Accounts.init(system);
      }
    }
    if (finding == Finding.BOOTSTRAP) {
      cluster.systems().forEach(this::tellContactPoints);
    }
  }

  /** Does what the join decider does while the discovery also lists the nodes that are down. */
  private void tellContactPoints(ActorSystem<?> system) {
    LocalBootstrap.get(system.classicSystem())
        .setContactPoints(
            addresses().stream().filter(other -> !other.equals(system.address())).toList(),
            cluster.running().equals(cluster.nodes()));
  }

  private void assertNoCluster() {
    TestProbe.create(cluster.systems().get(0)).expectNoMessage(LONGER_THAN_THE_WAIT);
    cluster.systems().forEach(system -> assertThat(pekko(system).state().getMembers()).isEmpty());
  }

  private void awaitOneClusterThatServes() {
    List<Address> all = addresses();
    for (ActorSystem<?> system : cluster.systems()) {
      untilAsserted(() ->
          assertThat(pekko(system).state().getMembers())
              .allMatch(member -> member.status().equals(MemberStatus.up()))
              .extracting(Member::address)
              .containsExactlyInAnyOrderElementsOf(all));
      Accounts.init(system);
    }
    assertThat(Accounts.deposit(cluster.systems().get(0), "anna", 1)).isEqualTo(++balance);
  }

  private List<Address> addresses() {
    return cluster.systems().stream().map(ActorSystem::address).toList();
  }

  private ActorSystem<?> system(int node) {
    return cluster.system("node-" + node);
  }

  private static Cluster pekko(ActorSystem<?> system) {
    return Cluster.get(system.classicSystem());
  }
}
