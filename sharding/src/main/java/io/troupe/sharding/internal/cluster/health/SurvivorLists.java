package io.troupe.sharding.internal.cluster.health;

import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.internal.base.Majority;
import io.troupe.sharding.internal.cluster.health.HealthMessage.Question;
import io.troupe.sharding.ring.Placement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Keeps two survivors from recovering with different lists, by which each could take itself for the
 * one that continues a group. A node shows its list in its reports before it reads those of the
 * others, so of two that begin together at least one sees the other. Thread-safe.
 */
public final class SurvivorLists {
  /** The list of a recovery that has changed anything is shown so long after its end. */
  static final Duration AFTERWARDS = Duration.ofMinutes(10);

  private final NodeId self;
  private final Surveyor surveyor;
  private final LongSupplier clock;
  private List<NodeId> running = List.of();
  private int calls;
  private List<NodeId> used = List.of();
  private long usedNanos;

  SurvivorLists(NodeId self, Surveyor surveyor, LongSupplier clock) {
    this.self = self;
    this.surveyor = surveyor;
    this.clock = clock;
  }

  /** Returns the list that this node shows; mostly none. */
  synchronized List<NodeId> shown() {
    if (calls > 0) {
      return running;
    }
    return clock.getAsLong() - usedNanos < AFTERWARDS.toNanos() ? used : List.of();
  }

  /**
   * Runs a recovery, unless another list is in use, or a survivor is silent or has lost its disk.
   */
  public CompletionStage<AdminResult<List<GroupId>>> ifAgreed(
      Placement placement,
      List<NodeId> survivors,
      Function<SurvivorLogs, CompletionStage<AdminResult<List<GroupId>>>> recovery) {
    if (!begin(survivors)) {
      return refused(differs(self, shown()));
    }
    Supplier<CompletionStage<Survey>> ask = () -> survey(placement, survivors);
    return ask.get()
        .thenCompose(survey ->
            objection(survey, survivors)
                .map(SurvivorLists::refused)
                .orElseGet(() -> recovery.apply(new SurvivorLogs(self, survivors, survey, ask))))
        .whenComplete((result, failure) -> end(failure != null || mayHaveChanged(result)));
  }

  private static boolean mayHaveChanged(AdminResult<List<GroupId>> result) {
    return switch (result) {
      case AdminResult.Done<List<GroupId>>(List<GroupId> recovered) -> !recovered.isEmpty();
      case AdminResult.Refused<?> _ -> false;
      case AdminResult.Unknown<?> _ -> true;
    };
  }

  private synchronized boolean begin(List<NodeId> survivors) {
    if (calls > 0 && !running.equals(survivors)) {
      return false;
    }
    calls++;
    running = survivors;
    return true;
  }

  private synchronized void end(boolean mayHaveChanged) {
    calls--;
    if (mayHaveChanged) {
      used = running;
      usedNanos = clock.getAsLong();
    }
  }

  private CompletionStage<Survey> survey(Placement placement, List<NodeId> survivors) {
    return surveyor
        .ask(survivors, new Question(surveyor.newQuestion(), Optional.empty()), Surveyor.TIMEOUT)
        .exceptionally(notAsked -> List.of())
        .thenApply(reports -> new Survey(placement, reports));
  }

  private static Optional<String> objection(Survey survey, List<NodeId> survivors) {
    return disagreement(survivors, survey.reports()).or(() -> lostDisks(survey));
  }

  private static Optional<String> disagreement(
      List<NodeId> survivors, Collection<NodeReport> reports) {
    List<NodeId> silent = new ArrayList<>(survivors);
    for (NodeReport report : reports) {
      silent.removeIf(report.node()::equals);
      if (!report.survivors().isEmpty() && !report.survivors().equals(survivors)) {
        return Optional.of(differs(report.node(), report.survivors()));
      }
    }
    return silent.isEmpty()
        ? Optional.empty()
        : Optional.of("the survivors " + silent + " do not answer: ask again, or see their logs");
  }

  /** A group would seem to have a majority with such a node, and so would not be recovered. */
  private static Optional<String> lostDisks(Survey survivors) {
    List<NodeId> named = survivors.reports().stream().map(NodeReport::node).toList();
    List<NodeId> wiped = named.stream().filter(node -> hasLostAll(survivors, node)).toList();
    Predicate<NodeId> hasDisk = node -> named.contains(node) && !wiped.contains(node);
    boolean isMisleading =
        survivors.groups().stream()
            .filter(group -> !group.holders().isEmpty() && group.leader().isEmpty())
            .map(GroupView::holders)
            .anyMatch(nodes -> Majority.of(nodes, named::contains) && !Majority.of(nodes, hasDisk));
    return isMisleading
        ? Optional.of(
            "the nodes " + wiped + " have lost their disks: stop them, and leave them out")
        : Optional.empty();
  }

  private static boolean hasLostAll(Survey survey, NodeId node) {
    List<GroupView> held =
        survey.groups().stream().filter(group -> group.holders().contains(node)).toList();
    return !held.isEmpty()
        && held.stream()
            .allMatch(group ->
                group
                    .trouble(node)
                    .filter(it -> it == Trouble.EMPTY || it == Trouble.LOST_LOG)
                    .isPresent());
  }

  private static String differs(NodeId node, List<NodeId> its) {
    return "node %s recovers with the survivors %s: give each the same list, in the same order"
        .formatted(node, its);
  }

  private static CompletionStage<AdminResult<List<GroupId>>> refused(String why) {
    return CompletableFuture.completedStage(new AdminResult.Refused<>(why));
  }
}
