package io.troupe.sharding.history;

import static io.troupe.sharding.history.BridgedCluster.NODES;
import static io.troupe.sharding.history.BridgedCluster.PATIENCE;
import static io.troupe.sharding.history.BridgedCluster.allBut;
import static io.troupe.sharding.history.NetworkRounds.figure;
import static io.troupe.sharding.history.NetworkRounds.figureSince;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Machines lose power, change their addresses, are downed and are starved. */
@Tag("network")
class TroubledMachinesTest {
  @AutoClose private static final NetworkRounds ROUNDS = new NetworkRounds("");

  @Test
  void a_node_starts_at_a_new_address_after_a_loss_of_power() throws IOException {
    ROUNDS.run(cluster -> {
      Duration atOld = restart(cluster, "start-at-old-address", () -> {});
      cluster.awaitCalm();
      Duration atNew =
          restart(
              cluster, "start-at-new-address", () -> cluster.network().giveNewAddress("node-3"));
      figure("new-address-beyond-old", atNew.minus(atOld));
    });
  }

  private static Duration restart(BridgedCluster cluster, String name, Runnable meanwhile) {
    cluster.powerOff("node-3");
    figure("loss-of-power", cluster.awaitService(System.nanoTime(), ofSeconds(20)));
    meanwhile.run();
    long startNanos = System.nanoTime();
    cluster.start("node-3");
    Duration outage = cluster.awaitService(startNanos, ofSeconds(60));
    figure(name, outage);
    // The JVM and Pekko each keep an address for 30 s.
    cluster.awaitPekkoCluster(ofSeconds(90));
    figureSince(name + ".pekko-cluster-at-most", startNanos);
    return outage;
  }

  @Test
  void a_rolling_restart_gives_each_node_a_new_address() throws IOException {
    ROUNDS.run(cluster -> {
      Duration longest = Duration.ZERO;
      for (String node : NODES) {
        long stopNanos = System.nanoTime();
        cluster.stop(node);
        cluster.network().giveNewAddress(node);
        cluster.start(node);
        cluster.awaitReports(node + " is ready", List.of(node), PATIENCE, NodeReport::isReady);
        cluster.awaitService(System.nanoTime(), ofSeconds(60));
        Duration silence = cluster.silences(allBut(node)).longestAfter(stopNanos);
        longest = silence.compareTo(longest) > 0 ? silence : longest;
      }
      figure("rolling-restart.longest-silence-of-nodes-that-stay", longest);
      assertThat(longest).isLessThan(ofSeconds(10));
      cluster.awaitPekkoCluster(PATIENCE);
    });
  }

  @Test
  void a_node_that_was_downed_ends_when_its_links_return() throws IOException {
    ROUNDS.run(cluster -> {
      List<String> others = allBut("node-3");
      cluster.network().cutOff("node-3");
      cluster.awaitReports(
          "node-3 is removed", others, PATIENCE, report -> report.members().equals(others));
      cluster.network().heal();
      long healedNanos = System.nanoTime();
      cluster.awaitEnd("node-3", ofSeconds(60));
      figureSince("downed-node-ends", healedNanos);
      assertThat(
              cluster.notesAfter(healedNanos).stream()
                  .filter(it -> it.answeredBy().equals("node-3"))
                  .count())
          .as("answers of the downed node")
          .isZero();
      cluster.awaitPekkoCluster(ofSeconds(60));
      cluster.start("node-3");
      cluster.awaitService(System.nanoTime(), PATIENCE);
      cluster.awaitPekkoCluster(PATIENCE);
    });
  }

  @Test
  void a_starved_node_gives_up_its_leaders_and_health_names_it() throws IOException {
    ROUNDS.run(cluster -> {
      cluster.starve("node-1", () -> awaitOtherLeaders(cluster, "node-1"));
      cluster.awaitService(System.nanoTime(), ofSeconds(20));
    });
  }

  private static void awaitOtherLeaders(BridgedCluster cluster, String starved) {
    long starvedNanos = System.nanoTime();
    cluster.awaitReports(
        starved + " leads no shard, and health names it",
        allBut(starved),
        ofSeconds(60),
        report ->
            !report.leaders().contains(starved)
                && report.problems().stream().anyMatch(problem -> problem.contains(starved)));
    figureSince("starved-node-leads-nothing", starvedNanos);
    long relievedNanos = System.nanoTime();
    cluster.endure(relievedNanos, ofSeconds(10));
    figure(
        "starved-node.longest-later-silence-of-others",
        cluster.silences(allBut(starved)).longestAfter(relievedNanos));
    for (String node : allBut(starved)) {
      assertThat(cluster.reportOf(node).orElseThrow().leaders()).doesNotContain(starved);
    }
  }
}
