package io.troupe.demo.trial;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.testkit.multijvm.TrialFailure;
import io.troupe.testkit.multijvm.Waiting;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Asks the nodes of a cluster about their replicas of the key-value store. */
final class StoreReplicas {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final LocalCluster cluster;

  StoreReplicas(LocalCluster cluster) {
    this.cluster = cluster;
  }

  /** Returns the leader of the newest term that any of these nodes knows, if one of them does. */
  Optional<NodeProcess> leader(List<NodeProcess> nodes) {
    return ask(nodes, "status").stream()
        .max(Comparator.comparingLong(status -> status.path("term").asLong()))
        .flatMap(newest -> node(newest.path("leader").asText()));
  }

  /** Waits until all nodes that run answer and agree on a leader among them, and returns it. */
  NodeProcess awaitLeader() {
    return Waiting.until("a leader that all nodes know", TIMEOUT, this::agreedLeader);
  }

  private Optional<NodeProcess> agreedLeader() {
    List<NodeProcess> running = cluster.alive();
    List<JsonNode> known = ask(running, "status");
    Set<String> leaders =
        known.stream().map(status -> status.path("leader").asText()).collect(Collectors.toSet());
    return known.size() == running.size() && leaders.size() == 1
        ? node(leaders.iterator().next()).filter(running::contains)
        : Optional.empty();
  }

  /**
   * Waits until all replicas that run have applied the same, while nobody writes, and returns how
   * many keys they hold.
   *
   * @throws TrialFailure if two replicas differ where they have applied the same
   */
  long awaitEqual() {
    return Waiting.until("equal replicas", TIMEOUT, this::equalDigest).path("entries").asLong();
  }

  private Optional<JsonNode> equalDigest() {
    List<JsonNode> digests = ask(cluster.alive(), "digest");
    long indices =
        digests.stream().map(digest -> digest.path("appliedIndex").asLong()).distinct().count();
    if (digests.size() < cluster.alive().size() || indices > 1) {
      return Optional.empty();
    }
    if (digests.stream().distinct().count() > 1) {
      throw new TrialFailure("the replicas have diverged: " + digests);
    }
    return Optional.of(digests.get(0));
  }

  private List<JsonNode> ask(List<NodeProcess> nodes, String what) {
    return nodes.stream()
        .flatMap(node -> cluster.api().json(node.url().resolve(what)).stream())
        .toList();
  }

  private Optional<NodeProcess> node(String name) {
    return cluster.nodes().stream().filter(node -> node.name().equals(name)).findAny();
  }
}
