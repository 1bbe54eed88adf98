package io.troupe.sharding.internal.cluster.health;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.HealthAnswer;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.cluster.health.HealthMessage.Origin;
import io.troupe.sharding.internal.cluster.health.HealthMessage.Question;
import io.troupe.sharding.ring.Placement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Finds out, from fresh reports, whether a node may stop. It surveys the nodes three times:
 *
 * <ol>
 *   <li>to learn what is committed, and to say no without disturbing others;
 *   <li>to have each node reserve the stop;
 *   <li>to decide, counting only nodes that hold the reservation.
 * </ol>
 *
 * <p>Two questions about members of one group each need a majority of it, so some node answers
 * both. Each reserves before it reads, so at least one sees the other.
 */
final class StopQuestion {
  /** Under load a follower is always a little behind, so the last survey is repeated so long. */
  private static final Duration CATCH_UP = Duration.ofSeconds(2);

  private static final Duration YES_HOLDS = Duration.ofSeconds(15);
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final NodeId node;
  private final Surveyor surveyor;
  private final Steps steps;

  StopQuestion(NodeId node, Surveyor surveyor, Steps steps) {
    this.node = node;
    this.surveyor = surveyor;
    this.steps = steps;
  }

  /**
   * Returns the answer, within ten seconds.
   *
   * @param placement as the ring group is about to give it
   */
  CompletionStage<HealthAnswer> ask(NodeId self, CompletionStage<Placement> placement) {
    CompletableFuture<Optional<Placement>> read =
        placement.handle((now, failure) -> Optional.ofNullable(now)).toCompletableFuture();
    return steps
        .atMost(Surveyor.TIMEOUT, read)
        .thenCompose(ended ->
            read.getNow(Optional.empty())
                .map(now -> ask(self, now))
                .orElseGet(() -> no("the group ring does not answer: see `troupe status`")))
        .exceptionallyCompose(
            failure -> no("the nodes could not be asked: " + failure.getMessage()));
  }

  private CompletionStage<HealthAnswer> ask(NodeId self, Placement placement) {
    List<NodeId> nodes = Survey.nodesOf(placement);
    if (!nodes.contains(node) && !node.equals(self)) {
      return no("there is no node " + node + " in the store, only " + nodes);
    }
    return surveyor
        .survey(placement, Surveyor.TIMEOUT)
        .thenCompose(atCall -> {
          List<String> obstacles =
              new StopCheck(node, /* now= */ atCall, /* atCall= */ Survey.none(placement))
                  .obstacles();
          return obstacles.isEmpty()
              ? reserve(atCall)
              : CompletableFuture.completedStage(HealthAnswer.unless(obstacles));
        });
  }

  private CompletionStage<HealthAnswer> reserve(Survey atCall) {
    Origin origin = surveyor.newQuestion();
    NodeReport.Stop stop =
        new NodeReport.Stop(node, atCall.report(node).map(NodeReport::run).orElse(0L));
    long reservedNanos = steps.nowNanos();
    return surveyor
        .survey(atCall.placement(), new Question(origin, Optional.of(stop)), Surveyor.TIMEOUT)
        .thenCompose(reserved -> decide(atCall, reserved, steps.nowNanos() + CATCH_UP.toNanos()))
        .thenApply(answer -> unlessLate(answer, steps.nowNanos() - reservedNanos))
        .whenComplete((answer, failure) -> {
          if (failure != null || !answer.isYes()) {
            surveyor.release(atCall.placement(), origin);
          }
        });
  }

  /** After a pause of this node, the reservation would end before the yes does. */
  private static HealthAnswer unlessLate(HealthAnswer answer, long nanos) {
    return answer.isYes() && nanos > Reservations.LIFETIME.minus(YES_HOLDS).toNanos()
        ? HealthAnswer.unless(List.of("the nodes took too long to answer: ask again"))
        : answer;
  }

  private CompletionStage<HealthAnswer> decide(Survey atCall, Survey reserved, long endNanos) {
    Predicate<NodeReport> holdsReservation =
        report -> reserved.report(report.node()).filter(it -> it.run() == report.run()).isPresent();
    return surveyor
        .survey(atCall.placement(), Surveyor.TIMEOUT)
        .thenCompose(now -> {
          StopCheck check = new StopCheck(node, now.only(holdsReservation), atCall);
          List<String> obstacles = check.obstacles();
          if (obstacles.isEmpty()) {
            return CompletableFuture.completedStage(new HealthAnswer(true, check.remarks()));
          } else if (check.givesWay() || steps.nowNanos() + PAUSE.toNanos() - endNanos >= 0) {
            return CompletableFuture.completedStage(HealthAnswer.unless(obstacles));
          }
          return steps.pause(PAUSE).thenCompose(later -> decide(atCall, reserved, endNanos));
        });
  }

  private static CompletionStage<HealthAnswer> no(String reason) {
    return CompletableFuture.completedStage(HealthAnswer.unless(List.of(reason)));
  }
}
