package io.troupe.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import io.troupe.rig.TlsKeys;
import io.troupe.rig.samples.Account;
import io.troupe.rig.samples.Accounts;
import io.troupe.testkit.multijvm.ProxiedNetwork;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorSelection;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connections between three nodes go silent for good, and neither end is told. */
@Tag("full")
class SilentConnectionsTest {
  private static final Duration ATTEMPT = Duration.ofSeconds(1);

  @BeforeAll
  static void requireAddresses() {
    ProxiedNetwork.whyUnavailable(3).ifPresent(Assumptions::abort);
  }

  @Test
  void entities_and_artery_come_back_after_all_connections_were_forgotten() {
    assertReturnAfterForgetting("");
  }

  @Test
  void they_do_so_with_tls(@TempDir Path keys) throws IOException {
    assertReturnAfterForgetting(TlsKeys.create(keys, List.of()));
  }

  private static void assertReturnAfterForgetting(String settings) {
    try (Rig cluster = Rig.of(3).settings(settings).onStart(Accounts::init).withProxies().start()) {
      Accounts.deposit(cluster.system(), "anna", 5);
      awaitArtery(cluster);

      cluster.network().forgetConnections();

      awaitArtery(cluster);
      awaitBalance(cluster, 5);
      assertThat(Accounts.deposit(cluster.system(), "anna", 1)).isEqualTo(6);
    }
  }

  @Test
  void a_node_serves_at_another_address_while_its_old_one_is_silent() {
    try (Rig cluster = Rig.of(3).onStart(Accounts::init).withProxies().start()) {
      Accounts.deposit(cluster.system(), "anna", 5);
      Address old = cluster.address("node-3");

      cluster.move("node-3");
      cluster.startUnready("node-3");

      assertThat(cluster.system("node-3").address()).isNotEqualTo(old);
      awaitBalance(cluster, 5);
    }
  }

  /** Downing is off, as a quarantine would end the silent connections too, only much later. */
  @Test
  void a_front_end_that_has_ended_unnoticed_comes_back_at_its_address() {
    try (Rig cluster =
        Rig.of(2)
            .withProxies()
            .settings("troupe.sharding.founding-nodes = [node-1]")
            .settings("pekko.cluster.downing-provider-class = \"\"")
            .onStart(Accounts::init)
            .build()) {
      cluster.startUnready("node-1");
      Accounts.deposit(cluster.start("node-2", NodeSettings.GUEST), "anna", 5);

      cluster.network().link("node-1", "node-2").forget();
      cluster.cutOff("node-2");
      cluster.kill("node-2");
      cluster.heal();
      cluster.startUnready("node-2", NodeSettings.GUEST);

      awaitBalance(cluster, 5);
    }
  }

  @Test
  void a_copy_of_a_data_directory_at_another_address_leaves_the_peers_of_the_original_alone()
      throws IOException {
    try (Rig cluster = Rig.of(2).onStart(Accounts::init).start();
        Rig copy = Rig.of(2).onStart(Accounts::init).build()) {
      Accounts.deposit(cluster.system(), "anna", 5);
      String peer = cluster.address("node-1").toString();
      Waiting.untilAsserted(() -> assertThat(peersOf(cluster, "node-2")).contains(peer));
      cluster.stop("node-2");
      copyTree(cluster.directory("node-2"), copy.directory("node-2"));
      cluster.start("node-2");

      copy.startUnready("node-2");

      Waiting.untilAsserted(() -> assertThat(peersOf(copy, "node-2")).doesNotContain(peer));
      awaitBalance(cluster, 5);
    }
  }

  private static String peersOf(Rig cluster, String node) {
    Path file = cluster.directory(node).resolve("peers");
    try {
      return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static void copyTree(Path from, Path to) throws IOException {
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path path : paths.toList()) {
        Files.copy(path, to.resolve(from.relativize(path)));
      }
    }
  }

  private static void awaitBalance(Rig cluster, long balance) {
    for (ActorSystem<?> node : cluster.systems()) {
      Waiting.untilAsserted(() ->
          assertThat(
                  Waiting.get(
                      Accounts.ref(node, "anna").<Long>ask(Account.GetBalance::new, ATTEMPT)))
              .isEqualTo(balance));
    }
  }

  private static void awaitArtery(Rig cluster) {
    for (ActorSystem<?> from : cluster.systems()) {
      for (ActorSystem<?> to : cluster.systems()) {
        ActorSelection guardian = from.classicSystem().actorSelection(to.address() + "/user");
        Waiting.untilAsserted(() ->
            assertThat(Waiting.get(Patterns.ask(guardian, new Identify(1), ATTEMPT)))
                .isInstanceOf(ActorIdentity.class));
      }
    }
  }
}
