package io.troupe.sharding.internal.cluster.downing;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.base.pekko.UnreachableMembers;
import io.troupe.sharding.ring.Finding;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.apache.pekko.cluster.ClusterSettings;
import org.apache.pekko.cluster.Member;

/**
 * Finds the nodes of the store that run, and have not been reachable members of this node's Pekko
 * Cluster for longer than joining takes. Thread-safe.
 */
public final class OutsideNodes {
  private static final int ATTEMPTS = 2;

  private final long graceNanos;
  private final Map<NodeId, Long> outsideSince = new HashMap<>();

  OutsideNodes(Duration grace) {
    this.graceNanos = grace.toNanos();
  }

  /** Returns the source of these problems for the health of a node that has Pekko Cluster. */
  public static Supplier<List<Finding>> problems(ActorSystem system, LongSupplier clock) {
    Cluster cluster = Cluster.get(system);
    LocalStore store = LocalStore.get(system);
    OutsideNodes outside = new OutsideNodes(timeToJoin(cluster.settings()));
    return () ->
        store
            .view()
            .map(view -> outside.check(view, reachableMembers(cluster), clock.getAsLong()))
            .orElse(List.of());
  }

  /**
   * A node that is back at its address joins at its second attempt, after the old one is removed.
   */
  private static Duration timeToJoin(ClusterSettings settings) {
    boolean retries = settings.RetryUnsuccessfulJoinAfter().isFinite();
    long retry = retries ? settings.RetryUnsuccessfulJoinAfter().toMillis() : 0;
    return Duration.ofMillis(ATTEMPTS * (settings.SeedNodeTimeout().toMillis() + retry));
  }

  private static Set<String> reachableMembers(Cluster cluster) {
    CurrentClusterState state = cluster.state();
    Set<Member> unreachable = UnreachableMembers.of(cluster, state);
    return StreamSupport.stream(state.getMembers().spliterator(), false)
        .filter(member -> !cluster.isTerminated() && !unreachable.contains(member))
        .map(member -> member.address().toString())
        .collect(Collectors.toSet());
  }

  /**
   * @param members the addresses of the reachable members; none if this node is in no cluster
   */
  synchronized List<Finding> check(StoreView store, Set<String> members, long nowNanos) {
    List<NodeId> outside =
        store.nodes().stream()
            .filter(node -> store.peers().containsKey(node))
            .filter(node -> !members.isEmpty() && !members.contains(store.peers().get(node)))
            .toList();
    outsideSince.keySet().retainAll(outside);
    List<NodeId> overdue =
        outside.stream()
            .filter(node ->
                nowNanos - outsideSince.computeIfAbsent(node, first -> nowNanos) >= graceNanos)
            .toList();
    return overdue.isEmpty()
        ? List.of()
        : List.of(
            FindingCode.CLUSTER_SPLIT.of(
                overdue,
                "the store may span two Pekko Clusters, and singletons may run twice: %s and %s run, but do not reach each other as members of one"
                    .formatted(overdue, store.self()),
                advice(store)));
  }

  private static String advice(StoreView store) {
    return store.nodes().stream().allMatch(store::hears)
        ? "Check the network and pekko.cluster.seed-nodes, and look for a quarantine in the logs."
            + " Then restart the smaller side, one node at a time"
        : "Bring back the nodes that are away first: until then, a restart of another node"
            + " may cost a majority";
  }
}
