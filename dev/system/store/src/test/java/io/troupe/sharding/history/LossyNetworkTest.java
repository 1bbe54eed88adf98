package io.troupe.sharding.history;

import static io.troupe.sharding.history.BridgedCluster.NODES;
import static io.troupe.sharding.history.BridgedCluster.PATIENCE;
import static io.troupe.sharding.history.NetworkRounds.figure;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A network that is slow and loses packets, but has no fault. A busy machine causes elections. */
@Tag("network")
class LossyNetworkTest {
  private static final Duration LENGTH = ofSeconds(Integer.getInteger("tests.soak.seconds", 20));

  /** A node that stands still for so long may lose a shard on any network. */
  private static final long STALL_MILLIS = 300;

  @Test
  void no_leader_is_elected_with_30_ms_between_nodes_and_2_percent_loss() throws IOException {
    try (NetworkRounds rounds = new NetworkRounds(31, Duration.ofMillis(30), "")) {
      rounds.run(LossyNetworkTest::watch);
    }
  }

  private static void watch(BridgedCluster cluster) {
    long termsBefore = terms(cluster);
    cluster.network().lose(2);
    long beganNanos = System.nanoTime();
    long stallMillis = 0;
    while (System.nanoTime() - beganNanos < LENGTH.toNanos()) {
      cluster.endure(System.nanoTime(), Duration.ofMillis(200));
      for (String node : NODES) {
        NodeReport report = cluster.reportOf(node).orElseThrow();
        stallMillis = Math.max(stallMillis, report.longestStallMillis());
      }
    }
    cluster.network().heal();
    cluster.awaitReports("all nodes report", NODES, PATIENCE, report -> true);
    long elections = terms(cluster) - termsBefore;

    System.out.printf(
        "FIGURE lossy-network %s elections in %s s; a node stood still for %s ms at most%n",
        elections, LENGTH.toSeconds(), stallMillis);
    figure("lossy-network.longest-silence", cluster.silences(NODES).longestAfter(beganNanos));
    assumeTrue(elections == 0 || stallMillis < STALL_MILLIS, "the machine is too busy to tell");
    assertThat(elections).isZero();
  }

  /** Each node has a replica of each group, and each election begins a term. */
  private static long terms(BridgedCluster cluster) {
    return NODES.stream()
        .mapToLong(node -> cluster.reportOf(node).orElseThrow().terms())
        .max()
        .orElseThrow();
  }
}
