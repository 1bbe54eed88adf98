package io.troupe.demo.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.testkit.multijvm.Waiting;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The last step of the demo on a slow machine, where one node listens long before the others. */
@Tag("soak")
@Timeout(480)
class SlowRestartTest {
  @Test
  void no_request_fails_at_a_node_that_waits_for_a_majority(@TempDir Path directory) {
    try (LocalCluster cluster = LocalCluster.of(3, Path.of("../.."), directory)) {
      Accounts accounts = new Accounts(cluster, 3);
      cluster.startAll();
      cluster.nodes().forEach(node -> accounts.ask(node, accounts.names().get(0)));
      accounts.names().forEach(accounts::open);
      try (Customers customers =
          Customers.start(cluster, accounts.names(), 2, Duration.ZERO, Waiting.PATIENCE)) {
        customers.awaitAcknowledged(1);
        cluster.jvms().killAll();

        cluster.node(0).jvm().start();
        URI account = cluster.node(0).url().resolve("accounts/account-1");
        Waiting.untilPresent(
            "the node gives a request up",
            () -> cluster.api().get(account, Waiting.PATIENCE, 503, 504));
        cluster.startAll();
        customers.finish();

        assertThat(customers.failedCount()).isZero();
      }
    }
  }
}
