package io.troupe.sharding.internal.cluster.placement;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.ProblemSources;
import io.troupe.sharding.internal.base.UsedTypes;
import io.troupe.sharding.internal.base.UsedTypes.Use;
import io.troupe.sharding.internal.cluster.fitness.FitnessView;
import io.troupe.sharding.internal.cluster.health.Candidate;
import io.troupe.sharding.internal.cluster.health.HealthMonitor;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gathers the facts for a {@link LeaderChoice}. The nodes' reports say which types each has
 * started. While a node lacks a type, each node that uses the type says so in a {@link UseNote}.
 * Thread-safe.
 */
public final class TypeWatch {
  /** For this time after a node's types change, a missing type counts as late, not removed. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** A note counts so long, unless the next one replaces it. */
  private static final Duration NOTE_LIFE = Duration.ofSeconds(10);

  private record Heard(List<Use> uses, long nanos) {}

  private final ReplicaHost host;
  private final NodeId self;
  private final HealthMonitor health;
  private final UsedTypes used;
  private final FitnessView fitness;

  // Guarded by this.
  private final Map<NodeId, Heard> heard = new HashMap<>();
  private final Map<NodeId, Set<String>> lastTypes = new HashMap<>();
  private final Map<NodeId, Long> changedNanos = new HashMap<>();

  public TypeWatch(ReplicaHost host, HealthMonitor health, UsedTypes used, FitnessView fitness) {
    this.host = host;
    this.self = host.self().orElseThrow();
    this.health = health;
    this.used = used;
    this.fitness = fitness;
    health.notes().listen(UseNote.TOPIC, this::onNote);
  }

  /** Returns where to report what waits for a type. */
  ProblemSources problems() {
    return health.problems();
  }

  /** Returns whether this node shuts down, and so lacks the types that it has stopped. */
  boolean isStopping() {
    return health.isStopping();
  }

  private synchronized void onNote(NodeId sender, String text) {
    heard.put(sender, new Heard(UseNote.read(text), host.surroundings().nanoTime()));
    health.surveySoon();
  }

  /** Sends this node's note, and keeps the reports fresh while they matter. Call it each second. */
  void tick() {
    LeaderChoice now = choice();
    Collection<Candidate> all = now.candidates().values();
    List<Use> own = lackedBySome(used.at(host.surroundings().nanoTime()).stream(), all).toList();
    if (!own.isEmpty()) {
      String text = UseNote.write(own);
      now.candidates().keySet().forEach(node -> health.notes().send(node, UseNote.TOPIC, text));
    }
    if (!now.uses().isEmpty()
        || (!now.changedLately().isEmpty()
            && all.stream().map(Candidate::types).distinct().count() > 1)) {
      health.surveySoon();
    }
  }

  /** Returns the choice by what is known at this moment. */
  synchronized LeaderChoice choice() {
    long now = host.surroundings().nanoTime();
    Map<NodeId, Candidate> candidates = health.candidates();
    lastTypes.keySet().retainAll(candidates.keySet());
    candidates.forEach((node, candidate) -> {
      if (!candidate.types().equals(lastTypes.put(node, candidate.types()))) {
        changedNanos.put(node, now);
      }
    });
    changedNanos.values().removeIf(nanos -> now - nanos > PATIENCE.toNanos());
    heard.values().removeIf(note -> now - note.nanos() > NOTE_LIFE.toNanos());
    Stream<Use> uses =
        Stream.concat(
            used.at(now).stream(), heard.values().stream().flatMap(it -> it.uses().stream()));
    return new LeaderChoice(
        self,
        candidates,
        lackedBySome(uses, candidates.values()).collect(Collectors.toSet()),
        Set.copyOf(changedNanos.keySet()),
        fitness.now());
  }

  private static Stream<Use> lackedBySome(Stream<Use> uses, Collection<Candidate> all) {
    return uses.filter(use -> all.stream().anyMatch(node -> !node.types().contains(use.type())));
  }
}
