package io.troupe.sharding.internal.entity.daemon;

import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.cluster.health.Surveyor;
import io.troupe.sharding.internal.node.RingView;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.StreamSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.MemberStatus;
import org.jspecify.annotations.Nullable;

/** Finds out what has become of a node that has run a worker. Thread-safe. */
final class Predecessors {
  enum Fate {
    /** It may still run the worker. Silence says no more than that. */
    MAY_RUN,
    /** It is silent and no member. It has ended once that has lasted for the margin. */
    REMOVED,
    /** Its node has started again. */
    ENDED
  }

  private final NodeRun run;
  private final RingView ring;
  private final Surveyor surveyor;
  private final @Nullable Cluster cluster;

  /** One question at a time, however many workers wait. */
  private CompletionStage<OptionalLong> lastQuestion =
      CompletableFuture.completedStage(OptionalLong.empty());

  Predecessors(ActorSystem<?> system, NodeRun run, RingView ring, Surveyor surveyor) {
    this.run = run;
    this.ring = ring;
    this.surveyor = surveyor;
    this.cluster =
        system.settings().classicSettings().HasCluster()
            ? Cluster.get(system.classicSystem())
            : null;
  }

  Runner self() {
    long uid =
        Optional.ofNullable(cluster).map(own -> own.selfUniqueAddress().longUid()).orElse(0L);
    return new Runner(run.self(), run.id(), uid);
  }

  /** Returns the time that Pekko gives a removed member to end. */
  long marginNanos() {
    return Optional.ofNullable(cluster)
        .map(own -> own.downingProvider().downRemovalMargin().toNanos())
        .orElse(0L);
  }

  /** Asks the node after this call, so that another run can only be a later one. Never fails. */
  synchronized CompletionStage<Fate> fateOf(Runner runner) {
    lastQuestion =
        lastQuestion
            .thenCompose(before -> surveyor.runOf(runner.node()))
            .exceptionally(noAnswer -> OptionalLong.empty());
    return lastQuestion.thenApply(run -> fate(runner, run));
  }

  private Fate fate(Runner runner, OptionalLong run) {
    if (run.isPresent()) {
      return run.getAsLong() == runner.run() ? Fate.MAY_RUN : Fate.ENDED;
    }
    return isMember(runner) ? Fate.MAY_RUN : Fate.REMOVED;
  }

  /** A node that is not up in a Pekko Cluster knows only the members of the store. */
  private boolean isMember(Runner runner) {
    return Optional.ofNullable(cluster)
        .filter(own -> !own.isTerminated() && own.selfMember().status().equals(MemberStatus.up()))
        .map(own ->
            StreamSupport.stream(own.state().getMembers().spliterator(), false)
                .anyMatch(member -> member.uniqueAddress().longUid() == runner.uid()))
        .orElseGet(
            () -> ring.placement().map(now -> now.nodes().contains(runner.node())).orElse(true));
  }
}
