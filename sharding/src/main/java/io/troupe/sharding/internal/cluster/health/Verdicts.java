package io.troupe.sharding.internal.cluster.health;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.LastResult;
import io.troupe.sharding.ring.Finding;
import io.troupe.sharding.ring.Health;
import io.troupe.sharding.spi.NodeHealth;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The results of a {@link HealthCheck} that are asked for every second. Each goes over all shards,
 * so it is kept for as long as the facts stay the same. Thread-safe.
 */
final class Verdicts {
  private record Own(boolean isRefilling, List<Finding> problems) {}

  private final HealthCheck check;
  private final Set<NodeId> peers;
  private final Set<NodeId> refusing;
  private final LastResult<Own, Health> health;
  private final LastResult<HealthCheck, List<String>> whyNotReady =
      new LastResult<>(ReadinessCheck::ofRunning);
  private final LastResult<HealthCheck, Set<NodeId>> notCounting =
      new LastResult<>(Verdicts::notCountingIn);

  /**
   * @param peers the other nodes that are reachable
   * @param refusing the nodes whose machines refuse connections
   */
  Verdicts(HealthCheck facts, Set<NodeId> peers, Set<NodeId> refusing) {
    this.check =
        new HealthCheck(
            facts.self(),
            facts.now(),
            facts.earlier(),
            node -> peers.contains(node) || node.equals(facts.self()),
            refusing::contains,
            facts.hasBegun(),
            facts.repairs());
    this.refusing = refusing;
    this.peers = peers;
    this.health = new LastResult<>(own -> check.health(own.isRefilling(), own.problems()));
  }

  /** Returns whether these facts would give the same results. */
  boolean holdFor(Survey now, Survey earlier, Set<NodeId> peersNow, Set<NodeId> refusingNow) {
    return peersNow.equals(peers)
        && refusingNow.equals(refusing)
        && isSame(earlier, check.earlier())
        && isSame(now, check.now());
  }

  private static boolean isSame(Survey one, Survey other) {
    return one.sharesGroupsWith(other)
        && one.reports().stream()
            .allMatch(it -> other.report(it.node()).filter(it::hasSameProblems).isPresent());
  }

  Health health(boolean isRefilling, List<Finding> problemsHere) {
    return health.apply(new Own(isRefilling, problemsHere));
  }

  List<String> whyNotReady() {
    return whyNotReady.apply(check);
  }

  Set<NodeId> notCounting() {
    return notCounting.apply(check);
  }

  private static Set<NodeId> notCountingIn(HealthCheck check) {
    return check.nodes().stream()
        .filter(node -> node.notCounting() > 0)
        .map(NodeHealth::node)
        .collect(Collectors.toUnmodifiableSet());
  }
}
