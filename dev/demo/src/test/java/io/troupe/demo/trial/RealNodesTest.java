package io.troupe.demo.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.testkit.linearizability.Bounds;
import io.troupe.testkit.linearizability.History;
import io.troupe.testkit.linearizability.HistoryFormat;
import io.troupe.testkit.linearizability.HistoryPicture;
import io.troupe.testkit.linearizability.LinearizabilityChecker;
import io.troupe.testkit.linearizability.Verdict;
import io.troupe.testkit.linearizability.Verdict.Linearizable;
import io.troupe.testkit.linearizability.Verdict.NotLinearizable;
import io.troupe.testkit.multijvm.Link;
import io.troupe.testkit.multijvm.ProxiedNetwork;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes in JVMs of their own, with real disks, and proxies between them. */
class RealNodesTest {
  static final HistoryFormat<Request, Reply> FORMAT =
      new HistoryFormat<>(Request.class, Reply.class);

  private static final Path HOME = Path.of("../..");
  private static final List<String> NODES = List.of("node-1", "node-2", "node-3");
  private static final Path DIARY = Path.of("target", "soak-diary.txt");
  private static final Bounds BOUNDS = new Bounds(Duration.ofMinutes(10), 2_000_000);
  private static final int ACCOUNTS = 12;
  private static final int CUSTOMERS = 2;
  private static final Duration CUSTOMERS_PAUSE = Duration.ofMillis(10);
  private static final Duration CUSTOMERS_PATIENCE = Duration.ofMillis(500);
  private static final int WRITES = 100;

  /** So many that Artery would have had the time to give up; it then ends the ActorSystem. */
  private static final int WRITES_WITHOUT_A_NODE = 1_000;

  /** Artery counts failed connections: with short pauses, seconds of absence become moments. */
  private static final String QUICK_RECONNECTION =
      "pekko.remote.artery.advanced.outbound-restart-backoff = 10 ms";

  private final int seconds = Integer.getInteger("tests.soak.seconds", 300);
  private final int disruptions = Integer.getInteger("tests.soak.disruptions", 10_000);
  private final long seed = Long.getLong("seed", 1);
  private final Tally tally = new Tally();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("");

  /** What is done to the nodes while clients work; the clients have stopped afterwards. */
  private interface Trial {
    void run(LocalCluster cluster, ProxiedNetwork network, Clients clients);
  }

  /**
   * The leader cannot be heard, the next is paused, and the next is killed. One test, as starts of
   * JVMs are nearly all that it costs.
   */
  @Test
  @Tag("full")
  @Timeout(240)
  void whatever_becomes_of_leaders_writes_and_transfers_go_on_and_none_is_lost()
      throws IOException {
    checkLeaders(false);
  }

  /** Then the other two are killed. Two of the three come back, which must be enough. */
  @Test
  @Tag("soak")
  @Timeout(240)
  void nothing_is_lost_either_if_all_nodes_are_killed_afterwards() throws IOException {
    checkLeaders(true);
  }

  private void checkLeaders(boolean killsAll) throws IOException {
    check(
        (cluster, network, clients) -> breakLeaders(cluster, network, clients, killsAll),
        "troupe.sharding.shards = 5",
        QUICK_RECONNECTION);
  }

  /** Snapshots are so small that they are taken, sent and interrupted all the time. */
  @Test
  @Tag("soak")
  void what_clients_saw_is_linearizable_whatever_was_done_to_the_nodes() throws IOException {
    check(
        this::breakAnything,
        "troupe.raft.snapshot-after-bytes = 128 KiB",
        "troupe.raft.retained-bytes = 32 KiB",
        "troupe.sharding.shards = 2");
  }

  private void check(Trial trial, String... settings) throws IOException {
    ProxiedNetwork.whyUnavailable(NODES.size()).ifPresent(Assumptions::abort);
    try (ProxiedNetwork network = ProxiedNetwork.between(NODES);
        LocalCluster cluster = LocalCluster.behind(network, HOME, directory, settings)) {
      cluster.startAll();
      new StoreReplicas(cluster).awaitLeader();
      tally.start();
      Clients clients = Clients.start(cluster.nodes(), tally, seed);
      trial.run(cluster, network, clients);
      clients.readAll(cluster.alive());
      tally.event("all keys are read");
      new StoreReplicas(cluster).awaitEqual();
      tally.event("all replicas are equal");
      Verdict<Request, Reply> verdict = verdict(clients.recorder().history());
      System.out.println("Nodes, seed " + seed + ": " + tally.summary() + "; history " + verdict);

      assertThat(verdict).isInstanceOf(Linearizable.class);
      assertThat(network.strangers()).as("connections past the proxies").isZero();
    } catch (RuntimeException | AssertionError e) {
      throw new AssertionError(howToRepeat(), e);
    } finally {
      Files.write(DIARY, tally.diary());
    }
  }

  private void breakAnything(LocalCluster cluster, ProxiedNetwork network, Clients clients) {
    try (clients) {
      long untilNanos = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
      new Adversary(cluster, network, tally, seed).work(untilNanos, disruptions);
      new StoreReplicas(cluster).awaitLeader();
    }
  }

  private void breakLeaders(
      LocalCluster cluster, ProxiedNetwork network, Clients clients, boolean killsAll) {
    Accounts accounts = new Accounts(cluster, ACCOUNTS);
    accounts.names().forEach(accounts::open);
    tally.event("all accounts are open");
    try (Customers customers =
        Customers.start(
            cluster, accounts.names(), CUSTOMERS, CUSTOMERS_PAUSE, CUSTOMERS_PATIENCE)) {
      NodeProcess killed;
      try (clients) {
        tally.awaitWrites(WRITES);
        killed = breakOneLeaderAfterTheOther(cluster, network);
        customers.awaitAcknowledged(CUSTOMERS);
        if (killsAll) {
          cluster.alive().forEach(node -> node.jvm().kill());
          tally.event("all nodes are killed");
        }
      }
      if (killsAll) {
        killed.jvm().start();
        cluster.nodes().stream()
            .filter(node -> !node.equals(killed))
            .findFirst()
            .ifPresent(node -> node.jvm().start());
      }
      Audit.Verdict audit = new Audit(cluster, accounts).run(customers.finish());
      tally.event("the accounts are audited on two nodes");
      assertThat(audit.acknowledged()).isGreaterThan(CUSTOMERS);
      assertThat(audit.lost()).as("transfers that are lost").isEmpty();
      assertThat(audit.twice()).as("movements that are made twice").isEmpty();
      assertThat(audit.sum()).isEqualTo(accounts.total());
    }
  }

  /** Returns the last of them. It stays dead, and must catch up when it is started again. */
  private NodeProcess breakOneLeaderAfterTheOther(LocalCluster cluster, ProxiedNetwork network) {
    StoreReplicas replicas = new StoreReplicas(cluster);
    NodeProcess unheard = replicas.awaitLeader();
    List<Link> links = network.linksFrom(unheard.name());
    links.forEach(Link::cut);
    tally.event(unheard.name() + " leads, and cannot be heard any more");
    List<Long> carriedBytes = links.stream().map(Link::carriedBytes).toList();
    tally.awaitWrites(WRITES);
    assertThat(links).extracting(Link::carriedBytes).isEqualTo(carriedBytes);
    awaitSuccessor(cluster, unheard);
    network.heal();

    NodeProcess still = replicas.awaitLeader();
    still.jvm().pause();
    tally.event(still.name() + " leads, and stands still");
    tally.awaitWrites(WRITES);
    awaitSuccessor(cluster, still);
    still.jvm().resume();

    NodeProcess killed = replicas.awaitLeader();
    killed.jvm().kill();
    tally.event(killed.name() + " leads, and is killed");
    tally.awaitWrites(WRITES_WITHOUT_A_NODE);
    return killed;
  }

  /** Waits until the other nodes know a leader among themselves. */
  private static void awaitSuccessor(LocalCluster cluster, NodeProcess former) {
    List<NodeProcess> others =
        cluster.alive().stream().filter(node -> !node.equals(former)).toList();
    Waiting.until(
        "another leader than " + former.name(),
        Duration.ofMinutes(1),
        () -> new StoreReplicas(cluster).leader(others).filter(others::contains));
  }

  /** Keeps what a person needs who looks for the error: the history, and a picture of the error. */
  private Verdict<Request, Reply> verdict(History<Request, Reply> history) throws IOException {
    Files.write(directory.resolve("history.txt"), FORMAT.write(history));
    Verdict<Request, Reply> verdict =
        LinearizabilityChecker.check(new StoreModel(), history, BOUNDS);
    if (verdict instanceof NotLinearizable<Request, Reply> found) {
      Files.writeString(
          directory.resolve("history.html"), HistoryPicture.html(found.contradiction()));
    }
    return verdict;
  }

  private String howToRepeat() {
    return String.format(
        "seed %d; logs, history.txt and perhaps history.html are kept in %s, the diary in %s; the"
            + " same again, as far as a seed decides: add -Dseed=%d, and for the soak -Psoak"
            + " -Dtests.soak.seconds=%d",
        seed, directory, DIARY.toAbsolutePath(), seed, seconds);
  }
}
