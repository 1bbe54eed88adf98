package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.internal.cluster.bootstrap.LocalBootstrap;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Two deployments of one application share a network. A node of the second gets an address of the
 * first.
 */
@Tag("network")
class ReusedAddressTest {
  private static final Duration SEVERAL_GREETINGS = Duration.ofSeconds(6);

  @AutoClose private final Rig first = deployment();
  @AutoClose private final Rig second = deployment();

  private static Rig deployment() {
    return Rig.of(3).settings("troupe.sharding.shards = 2").onStart(Accounts::init).build();
  }

  private void startBoth() {
    first.startAll();
    second.startAll();
    Accounts.deposit(first.system(), "anna", 100);
    Accounts.deposit(second.system(), "anna", 200);
  }

  /** The second deployment runs on copies of the disks of the first. */
  private void startWithClone() throws IOException {
    first.startAll();
    Accounts.deposit(first.system(), "anna", 50);
    first.nodes().forEach(first::kill);
    for (String node : first.nodes()) {
      try (Stream<Path> paths = Files.walk(first.directory(node))) {
        for (Path path : paths.toList()) {
          Files.copy(path, second.directory(node).resolve(first.directory(node).relativize(path)));
        }
      }
    }
    first.startAll();
    second.startAll();
    Accounts.deposit(first.system(), "anna", 50);
    Accounts.deposit(second.system(), "anna", 150);
  }

  @ParameterizedTest(name = "of a clone: {0}")
  @CsvSource({"false", "true"})
  void a_front_end_that_learns_its_seed_node_late_writes_into_its_own_store(boolean isClone)
      throws IOException {
    if (isClone) {
      startWithClone();
    } else {
      startBoth();
    }
    first.kill("node-3");

    ActorSystem<?> front =
        second.startUnready(
            "front",
            at(first.address("node-3"))
                + NodeSettings.GUEST
                + NodeSettings.joiningByCode(List.of()));
    front
        .scheduler()
        .scheduleOnce(
            Duration.ofSeconds(3),
            () -> Cluster.get(front).joinSeedNodes(List.of(second.address("node-1"))),
            front.executionContext());

    assertThat(Accounts.deposit(front, "anna", 1)).isEqualTo(201);
    HealthLines.await(front, first.address("node-1") + " is turned away");
    HealthLines.await(first.system(), front.address() + " is turned away");
    assertThat(Accounts.deposit(front, "anna", 1)).isEqualTo(202);
    assertThat(Accounts.deposit(first.system(), "anna", 1)).isEqualTo(101);
  }

  @ParameterizedTest
  @CsvSource({"node-2", "node-3"})
  void a_node_with_shards_goes_on_in_its_own_store(String node) {
    startBoth();

    assertKeptApart(first, 100, second, 200, node, "belongs to the store");
  }

  @ParameterizedTest
  @CsvSource({"node-2", "node-3"})
  void a_node_of_a_clone_leaves_the_original_alone(String node) throws IOException {
    startWithClone();

    assertKeptApart(first, 100, second, 200, node, "clone");
  }

  @Test
  void a_node_of_the_original_is_safe_at_an_address_of_the_clone() throws IOException {
    startWithClone();

    assertKeptApart(second, 200, first, 100, "node-3", "clone");
  }

  @Test
  void a_front_end_does_not_go_over_to_a_clone_while_its_own_nodes_are_away() throws IOException {
    startWithClone();
    ActorSystem<?> front = first.start("front", NodeSettings.GUEST);
    first.kill("node-3");
    second.kill("node-3");
    ActorSystem<?> moved = second.startUnready("node-3", at(first.address("node-3")));
    Waiting.untilAsserted(() ->
        assertThat(
                LocalBootstrap.get(front.classicSystem())
                    .foreignNodes()
                    .isAt(moved.address().toString()))
            .isTrue());
    assertThat(Accounts.deposit(front, "anna", 1)).isEqualTo(101);

    first.kill("node-1");
    first.kill("node-2");
    TestProbe.create(front).expectNoMessage(SEVERAL_GREETINGS);
    assertThat(ReplicaHost.get(front).reachablePeers())
        .doesNotContainValue(moved.address().toString());

    first.startUnready("node-1");
    first.startUnready("node-2");
    assertThat(Accounts.deposit(first.system(), "anna", 1)).isEqualTo(102);
    assertThat(Accounts.deposit(front, "anna", 1)).isEqualTo(103);
  }

  /** A node of {@code other} starts at the address of node-3 of {@code owner}. */
  private static void assertKeptApart(
      Rig owner, long balance, Rig other, long otherBalance, String node, String words) {
    ActorSystem<?> front = owner.start("front", NodeSettings.GUEST);
    owner.kill("node-3");
    other.kill(node);

    ActorSystem<?> moved = other.startUnready(node, at(owner.address("node-3")));

    HealthLines.await(owner.system(), moved.address() + " is turned away", words);
    HealthLines.await(moved, owner.address("node-1") + " is turned away", words);
    HealthLines.await(moved, front.address() + " is turned away", words);
    assertThat(Accounts.deposit(moved, "anna", 1)).isEqualTo(otherBalance + 1);
    assertThat(Accounts.deposit(front, "anna", 1)).isEqualTo(balance + 1);
    assertThat(ReplicaHost.get(front).reachablePeers())
        .doesNotContainValue(moved.address().toString());
    until(
        "the node has joined its own cluster",
        () ->
            Cluster.get(moved)
                .state()
                .members()
                .exists(it -> it.address().equals(other.address("node-1"))));
    for (Rig cluster : List.of(owner, other)) {
      assertThat(cluster.running()).hasSize(3);
      assertThat(cluster.systems())
          .allSatisfy(
              it -> assertThat(HealthLines.of(it)).noneMatch(line -> line.contains("stale disk")));
    }
  }

  private static String at(Address address) {
    return "pekko.remote.artery.canonical.port = " + address.getPort().orElseThrow() + "\n";
  }
}
