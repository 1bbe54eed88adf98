package io.troupe.actors.internal.node;

import io.troupe.actors.internal.common.TroupeDispatcher;
import io.troupe.actors.internal.group.client.GroupHandle;
import io.troupe.actors.spi.RealTime;
import io.troupe.protocols.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import scala.concurrent.ExecutionContextExecutor;

/**
 * Hands over the groups of a node that leaves, one after the other; those that wait are served
 * meanwhile. If several elected their next leaders at once, each would be without one for as long
 * as all these elections take.
 */
final class HandOverQueue {
  private static final long MAX_WAIT_MILLIS = 50;

  /** The time for elections that are under way. */
  private static final Duration BETWEEN_ROUNDS = Duration.ofMillis(300);

  /**
   * The next group may keep the others waiting so long. Each that finds no leader in this time
   * leaves three quarters of it to the next, so that all of them cost 0.2 s: the other nodes may be
   * leaving, too.
   */
  private long waitMillis = MAX_WAIT_MILLIS;

  private final ActorSystem<?> system;
  private final ExecutionContextExecutor executor;
  private final NodeId self;

  private final List<GroupHandle<?, ?, ?>> groups;

  /** The groups that were led here, and have no other leader yet. */
  private final Set<GroupHandle<?, ?, ?>> left = new LinkedHashSet<>();

  private HandOverQueue(ActorSystem<?> system, NodeId self, List<GroupHandle<?, ?, ?>> groups) {
    this.system = system;
    this.executor = system.dispatchers().lookup(TroupeDispatcher.SELECTOR);
    this.self = self;
    this.groups = groups;
  }

  /** Returns when every group has another leader, or has given up finding one. */
  static CompletionStage<Done> run(
      ActorSystem<?> system, NodeId self, List<GroupHandle<?, ?, ?>> groups) {
    HandOverQueue queue = new HandOverQueue(system, self, groups);
    queue.look();
    return queue.round(Duration.ZERO);
  }

  private CompletionStage<Done> round(Duration pause) {
    CompletableFuture<List<Begun>> paused = new CompletableFuture<>();
    CompletionStage<List<Begun>> all = paused;
    for (GroupHandle<?, ?, ?> group : left) {
      all =
          all.thenComposeAsync(
              earlier -> begin(group).thenApply(next -> add(earlier, next)), executor);
    }
    RealTime.schedulerOf(system)
        .scheduleOnce(pause, () -> paused.complete(new ArrayList<>()), executor);
    return all.thenCompose(HandOverQueue::allOf).thenCompose(done -> nextRound());
  }

  private static List<Begun> add(List<Begun> earlier, Begun next) {
    earlier.add(next);
    return earlier;
  }

  /**
   * A group gives up after an election timeout, which is too soon if many are busy. So it tries
   * again, as long as fewer are left after each round.
   */
  private CompletionStage<Done> nextRound() {
    int before = left.size();
    look();
    return left.isEmpty() || left.size() >= before
        ? CompletableFuture.completedStage(Done.getInstance())
        : round(BETWEEN_ROUNDS);
  }

  /** Also finds the groups that other nodes have given to this one meanwhile. */
  private void look() {
    left.removeIf(group -> group.leader().isPresent());
    groups.stream().filter(group -> group.leader().equals(Optional.of(self))).forEach(left::add);
  }

  private static CompletionStage<Void> allOf(List<Begun> handOvers) {
    return CompletableFuture.allOf(
        handOvers.stream().map(Begun::done).toArray(CompletableFuture<?>[]::new));
  }

  /** Returns the hand-over when the next one may begin. */
  private CompletionStage<Begun> begin(GroupHandle<?, ?, ?> group) {
    CompletableFuture<Done> handedOver = group.handOver(Optional.empty()).toCompletableFuture();
    CompletableFuture<Boolean> isInTime = handedOver.thenApply(done -> true);
    RealTime.schedulerOf(system)
        .scheduleOnce(Duration.ofMillis(waitMillis), () -> isInTime.complete(false), executor);
    return isInTime.thenApply(inTime -> {
      waitMillis = inTime ? waitMillis : waitMillis * 3 / 4;
      return new Begun(handedOver);
    });
  }

  private record Begun(CompletableFuture<Done> done) {}
}
