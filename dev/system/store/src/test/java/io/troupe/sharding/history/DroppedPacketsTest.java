package io.troupe.sharding.history;

import static io.troupe.sharding.history.BridgedCluster.NODES;
import static io.troupe.sharding.history.NetworkRounds.figure;
import static io.troupe.sharding.history.NetworkRounds.figureSince;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.TlsKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Packets vanish between nodes that go on running. Prints how soon all nodes reach all entities.
 */
@Tag("network")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DroppedPacketsTest {
  @AutoClose private static final NetworkRounds ROUNDS = new NetworkRounds("");

  @TempDir private Path keys = Path.of("");

  @Test
  void a_firewall_forgets_all_connections() throws IOException {
    ROUNDS.run(cluster -> forget(cluster, "forgotten-connections"));
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void a_firewall_forgets_all_connections_with_tls() throws IOException {
    ROUNDS.close(); // no later case needs those nodes
    try (NetworkRounds rounds = new NetworkRounds(TlsKeys.create(keys, NODES))) {
      rounds.run(cluster -> forget(cluster, "forgotten-connections-tls"));
    }
  }

  private static void forget(BridgedCluster cluster, String name) {
    cluster.network().forgetConnections();
    awaitReturn(cluster, name, ofSeconds(20));
  }

  /** TCP repeats a packet after 25 s, and then after 51 s. */
  @Test
  void all_links_drop_packets_for_half_a_minute() throws IOException {
    ROUNDS.run(cluster -> {
      cluster.network().cutAll();
      cluster.endure(System.nanoTime(), ofSeconds(30));
      cluster.network().heal();
      awaitReturn(cluster, "all-links-mended", ofSeconds(15));
    });
  }

  /** TCP repeats a packet after 6 s, and then after 13 s. */
  @Test
  void the_links_of_one_node_drop_packets_for_some_seconds() throws IOException {
    ROUNDS.run(cluster -> {
      cluster.network().cutOff("node-1");
      cluster.endure(System.nanoTime(), ofSeconds(7));
      cluster.network().heal();
      awaitReturn(cluster, "links-of-one-node-mended", ofSeconds(5));
    });
  }

  @Test
  void a_node_whose_link_keeps_failing_gets_no_shards_back() throws IOException {
    ROUNDS.run(DroppedPacketsTest::flap);
  }

  private static void flap(BridgedCluster cluster) {
    long beganNanos = System.nanoTime();
    long terms = cluster.reportOf("node-2").orElseThrow().terms();
    long relievedNanos = beganNanos;
    for (int gap = 0; gap < 8; gap++) {
      if (gap == 1) {
        relievedNanos = System.nanoTime();
      }
      cluster.network().cutOff("node-1");
      cluster.endure(System.nanoTime(), Duration.ofMillis(2_000 - 125 * gap));
      cluster.network().heal();
      cluster.endure(System.nanoTime(), Duration.ofMillis(2_000 + 125 * gap));
    }
    List<Note> later = cluster.notesAfter(relievedNanos);
    long elections = cluster.reportOf("node-2").orElseThrow().terms() - terms;
    List<Long> writes =
        cluster.notesAfter(beganNanos).stream()
            .filter(it -> it.event().startsWith("invoke put") && !it.client().equals("node-1"))
            .map(Note::process)
            .toList();
    awaitReturn(cluster, "flapping-link-mended", ofSeconds(15));
    long done =
        cluster.notesAfter(beganNanos).stream()
            .filter(it -> it.isWrite() && writes.contains(it.process()))
            .count();
    System.out.printf(
        "FIGURE flapping-link %s elections; the other nodes lose %s of %s writes%n",
        elections, writes.size() - done, writes.size());

    assertThat(later.stream().filter(it -> it.answeredBy().equals("node-1")).count())
        .as("answers of node-1")
        .isZero();
    assertThat(100 * done).isGreaterThan(98L * writes.size());
  }

  @Test
  void one_link_is_cut_and_a_third_node_reaches_both_ends() throws IOException {
    ROUNDS.run(cluster -> {
      cluster.network().cutBetween("node-1", "node-2");
      long cutNanos = System.nanoTime();
      Duration outage = cluster.awaitService(cutNanos, ofSeconds(15));
      figure("one-link-cut", outage);
      cluster.endure(cutNanos, ofSeconds(25));
      Duration later = cluster.silences(NODES).longestAfter(cutNanos + outage.toNanos());
      figure("one-link-cut.longest-later-silence", later);
      assertThat(later).isLessThan(ofSeconds(5));
      cluster.network().heal();
      awaitReturn(cluster, "one-link-mended", ofSeconds(15));
    });
  }

  private static void awaitReturn(BridgedCluster cluster, String name, Duration bound) {
    long sinceNanos = System.nanoTime();
    figure(name, cluster.awaitService(sinceNanos, bound));
    cluster.awaitPekkoCluster(ofSeconds(60));
    figureSince(name + ".pekko-cluster-at-most", sinceNanos);
  }
}
