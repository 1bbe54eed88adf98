package io.troupe.demo.trial;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.demo.trial.NodeApi.Result;
import io.troupe.testkit.multijvm.TrialFailure;
import io.troupe.testkit.multijvm.Waiting;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.stream.IntStream;

/** The accounts account-1, account-2, ..., as a client sees them. */
final class Accounts {
  /** The money of each account at the beginning. */
  static final long OPENING = 1_000;

  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration FIRST_PROBE = Duration.ofMillis(50);
  private static final int PROBES_MAX = 60;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final LocalCluster cluster;
  private final List<String> names;

  Accounts(LocalCluster cluster, int count) {
    this.cluster = cluster;
    this.names = IntStream.rangeClosed(1, count).mapToObj(number -> "account-" + number).toList();
  }

  List<String> names() {
    return names;
  }

  /** Returns the money of all accounts together. */
  long total() {
    return names.size() * OPENING;
  }

  /** Makes the first deposit into an account. */
  void open(String account) {
    URI deposit =
        cluster
            .node(names.indexOf(account))
            .url()
            .resolve("accounts/" + account + "/deposits/opening?amount=" + OPENING);
    Waiting.until(
        "the first deposit of " + account,
        TIMEOUT,
        () ->
            Optional.of(cluster.api().put(deposit, ANSWER_TIMEOUT))
                .filter(result -> result == Result.DONE));
  }

  /** Waits until an account answers through that node, and returns what it says. */
  JsonNode ask(NodeProcess node, String account) {
    return Waiting.until(
        node.name() + " answers GET /accounts/" + account,
        TIMEOUT,
        () -> cluster.api().json(at(node, account)));
  }

  /** Returns the node on which an account lives now. */
  NodeProcess home(String account) {
    String home = ask(cluster.alive().get(0), account).path("node").asText();
    return cluster.nodes().stream()
        .filter(node -> node.name().equals(home))
        .findAny()
        .orElseThrow(() -> new TrialFailure(account + " lives on an unknown node: " + home));
  }

  /** Returns the accounts that live on a node now. */
  List<String> livingOn(NodeProcess node) {
    return names.stream().filter(account -> home(account).equals(node)).toList();
  }

  /**
   * Kills, and returns how long it takes until each of {@code silenced} has answered again, counted
   * from before the kill.
   *
   * @param kill returns when the process is gone
   */
  Duration silence(List<String> silenced, Runnable kill) {
    long killNanos = System.nanoTime();
    kill.run();
    LongAccumulator longestNanos = new LongAccumulator(Math::max, 0);
    Workers probes = new Workers("probe");
    probes.start(
        silenced.size(), i -> longestNanos.accumulate(answeredNanos(silenced.get(i)) - killNanos));
    probes.awaitEnd();
    return Duration.ofNanos(longestNanos.get());
  }

  /**
   * Returns when the account answers. Requests on their way to the killed node are lost, so the
   * first ones are given up early. Later ones wait longer, to be no burden to busy nodes.
   */
  private long answeredNanos(String account) {
    Duration timeout = FIRST_PROBE;
    for (int turn = 0; turn < PROBES_MAX; turn++) {
      List<NodeProcess> alive = cluster.alive();
      URI uri = at(alive.get(turn % alive.size()), account);
      if (cluster.api().get(uri, timeout, 200).isPresent()) {
        return System.nanoTime();
      }
      timeout = timeout.compareTo(ANSWER_TIMEOUT) < 0 ? timeout.multipliedBy(2) : ANSWER_TIMEOUT;
    }
    throw new TrialFailure(account + " did not answer any of " + PROBES_MAX + " probes");
  }

  private static URI at(NodeProcess node, String account) {
    return node.url().resolve("accounts/" + account);
  }
}
