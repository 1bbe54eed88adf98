package io.troupe.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.Rig;
import io.troupe.rig.TlsKeys;
import io.troupe.rig.samples.Account;
import io.troupe.rig.samples.Accounts;
import io.troupe.testkit.multijvm.ProxiedNetwork;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.ActorSelection;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.Identify;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.pattern.Patterns;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connections between three nodes go silent for good, and neither end is told. */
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

  private static void awaitBalance(Rig cluster, long balance) {
    for (ActorSystem<?> node : cluster.systems()) {
      Waiting.untilAsserted(
          () ->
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
        Waiting.untilAsserted(
            () ->
                assertThat(Waiting.get(Patterns.ask(guardian, new Identify(1), ATTEMPT)))
                    .isInstanceOf(ActorIdentity.class));
      }
    }
  }
}
