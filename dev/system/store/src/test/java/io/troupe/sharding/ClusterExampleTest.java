package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.samples.Account;
import io.troupe.testkit.cluster.TestCluster;
import io.troupe.testkit.multijvm.ProxiedNetwork;
import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cluster of docs/build/testkit.md. */
@Tag("ci")
class ClusterExampleTest {

  private static final String SETTINGS =
      """
      pekko.actor { allow-java-serialization = on, warn-about-java-serializer-usage = off }
      pekko.persistence.journal.plugin = troupe.sharding.journal
      pekko.persistence.snapshot-store.plugin = troupe.sharding.snapshot-store
      """;

  @BeforeAll
  static void requireAddresses() {
    ProxiedNetwork.whyUnavailable(3).ifPresent(Assumptions::abort);
  }

  @Test
  void a_deposit_outlasts_the_loss_of_any_one_node(@TempDir Path directory) {
    try (TestCluster cluster =
        TestCluster.in(directory)
            .settings(SETTINGS)
            .onStart(system -> ReplicatedSharding.get(system).init(Account.entity()))
            .withProxies()
            .start()) {
      Waiting.get(anna(cluster, "node-1").<Long>ask(to -> new Account.Deposit(5, to), PATIENCE));

      cluster.cutOff("node-1");
      Waiting.untilAsserted(() -> assertThat(balance(cluster, "node-2")).isEqualTo(5));
      cluster.heal();

      cluster.stop("node-2");
      Waiting.untilAsserted(() -> assertThat(balance(cluster, "node-1")).isEqualTo(5));
      cluster.start("node-2");
      Waiting.untilAsserted(() -> assertThat(balance(cluster, "node-2")).isEqualTo(5));
    }
  }

  private static long balance(TestCluster cluster, String node) {
    return Waiting.get(anna(cluster, node).ask(Account.GetBalance::new, Duration.ofSeconds(1)));
  }

  private static EntityRef<Account.Command> anna(TestCluster cluster, String node) {
    return ReplicatedSharding.get(cluster.system(node)).entityRefFor(Account.TYPE, "anna");
  }
}
