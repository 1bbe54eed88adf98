package io.troupe.compatibility.deployment;

import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.compatibility.deployment.TillReleases.Client;
import io.troupe.testkit.cluster.ApplicationRelease;
import io.troupe.testkit.cluster.Deployment;
import io.troupe.testkit.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Three nodes go to the second release of an application and back, under load. No ask may fail. */
@Tag("soak")
@Isolated
class RollingReleaseTest {
  /** Longer than the timeout of an ask. */
  private static final Duration SLOW_START = Duration.ofSeconds(12);

  private static ApplicationRelease first;
  private static ApplicationRelease second;

  private Deployment deployment;
  private Client till;
  private Customers customers;

  @BeforeAll
  static void compile(@TempDir Path directory) throws IOException {
    first = ApplicationRelease.of("till.Till", "start", TillReleases.first(directory));
    second =
        ApplicationRelease.of("till.Till", "start", TillReleases.second(directory, SLOW_START));
  }

  @BeforeEach
  void start(@TempDir Path directory) {
    deployment =
        Deployment.start(TestCluster.in(directory).settings("troupe.sharding.shards = 7"), first);
    till = deployment.client(Client.class);
    customers = new Customers(till);
    customers.audit("cents", 1);
  }

  @AfterEach
  void stop() {
    customers.close();
    deployment.close();
  }

  private void auditSecondRelease() {
    customers.audit("mills", 10);
    for (int id = 0; id < 20; id++) {
      assertThat(get(till.count("bonus", "Points", "of-" + id, 7))).isEqualTo(7);
    }
  }

  @Test
  void node_by_node_with_a_kill_halfway_and_back() {
    deployment.stop("node-1");
    deployment.start("node-1", second);
    deployment.stop("node-2");
    deployment.start("node-2", second);
    deployment.kill("node-1");
    deployment.start("node-1", second);
    deployment.stop("node-3");
    deployment.start("node-3", second);
    auditSecondRelease();

    deployment.rollTo(first);
    customers.audit("cents", 1);
  }

  @Test
  void new_nodes_come_before_the_old_ones_go() {
    replaceNodes(List.of("node-4", "node-5", "node-6"), second);
    auditSecondRelease();

    replaceNodes(List.of("node-7", "node-8", "node-9"), first);
    customers.audit("cents", 1);
  }

  private void replaceNodes(List<String> fresh, ApplicationRelease release) {
    List<String> old = deployment.cluster().running();
    deployment.start(fresh, release);
    old.forEach(deployment::stop);
  }
}
