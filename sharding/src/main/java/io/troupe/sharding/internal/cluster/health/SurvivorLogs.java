package io.troupe.sharding.internal.cluster.health;

import io.troupe.actors.spi.ReplicaReport;
import io.troupe.actors.spi.ReplicaReport.Condition;
import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.RaftReplica;
import io.troupe.sharding.internal.base.Majority;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The replicas of the survivors when a recovery begins. The placement says which voters a group
 * shall have. A group that was stopped in a change of members has other voters, which only the logs
 * of its replicas show. Thread-safe.
 */
public final class SurvivorLogs {
  private final NodeId self;
  private final List<NodeId> survivors;
  private final Survey survey;
  private final Supplier<CompletionStage<Survey>> surveyAgain;
  private @Nullable CompletionStage<SurvivorLogs> next;

  SurvivorLogs(
      NodeId self,
      List<NodeId> survivors,
      Survey survey,
      Supplier<CompletionStage<Survey>> surveyAgain) {
    this.self = self;
    this.survivors = survivors;
    this.survey = survey;
    this.surveyAgain = surveyAgain;
  }

  /** Returns the replicas of a later moment. All groups that ask share one survey. */
  public synchronized CompletionStage<SurvivorLogs> next() {
    if (next == null) {
      next =
          surveyAgain
              .get()
              .thenApply(later -> new SurvivorLogs(self, survivors, later, surveyAgain));
    }
    return next;
  }

  /**
   * Returns whether the logs show that this node's replica will never have a leader. One log may be
   * behind, so the logs of all survivors must show it, and each survivor that shall hold the group
   * must have reported. A survivor on an old copy of its disk has a log, and no vote.
   */
  public boolean cannotElectLeader(GroupId id) {
    GroupView group = survey.group(id).orElseThrow();
    ReplicaReport own = logOf(group, self).orElse(null);
    // The replica of a survivor that has begun its recovery may be stopped, and so not report.
    boolean areMostOldCopies = Majority.of(group.holders(), node -> isOldCopy(group, node));
    return own != null
        && (areMostOldCopies || unreported(group).isEmpty())
        && survivors.stream()
            .flatMap(node -> logOf(group, node).stream())
            .allMatch(log -> !hasMajorities(group, log) || isContinued(log, own));
  }

  /**
   * Returns the survivors whose missing reports leave it open whether a group can elect a leader. A
   * replica does not report while it starts again, or while its node recovers it.
   */
  public List<NodeId> awaitedFor(GroupId id) {
    return cannotElectLeader(id) ? List.of() : unreported(survey.group(id).orElseThrow());
  }

  /** Returns a survivor whose replica belongs to a later recovery of a group than this node's. */
  public Optional<NodeId> continuedBy(GroupId id) {
    GroupView group = survey.group(id).orElseThrow();
    return logOf(group, self)
        .flatMap(own ->
            survivors.stream()
                .filter(n -> logOf(group, n).filter(log -> isContinued(log, own)).isPresent())
                .findFirst());
  }

  private List<NodeId> unreported(GroupView group) {
    return survivors.stream()
        .filter(node -> group.holders().contains(node) || group.target().contains(node))
        .filter(node -> group.replica(node).isEmpty() && !isEmpty(group, node))
        .toList();
  }

  /**
   * Returns the nodes that may continue the ring group: its voters in the placement, without those
   * that have no entries yet. If none of them has survived, these are the survivors that were still
   * voters when the group stopped.
   */
  public List<NodeId> ringHolders() {
    GroupView ring = survey.group(Survey.RING).orElseThrow();
    List<NodeId> placed = ring.holders().stream().filter(node -> !isEmpty(ring, node)).toList();
    if (placed.stream().anyMatch(survivors::contains)) {
      return placed;
    }
    List<NodeId> known =
        survivors.stream()
            .flatMap(node -> logOf(ring, node).stream())
            .flatMap(log -> log.majorities().stream())
            .flatMap(List::stream)
            .toList();
    return survivors.stream().filter(node -> known.contains(node) && !isEmpty(ring, node)).toList();
  }

  private boolean hasMajorities(GroupView group, ReplicaReport log) {
    Predicate<NodeId> votes =
        node ->
            survivors.contains(node)
                && !isOldCopy(group, node)
                && group.replica(node).filter(its -> isContinued(its, log)).isEmpty();
    return log.majorities().stream().allMatch(voters -> Majority.of(voters, votes));
  }

  /** A replica that does not report is judged by the others of its node. */
  private boolean isOldCopy(GroupView group, NodeId node) {
    Stream<ReplicaReport> ofNode =
        survey.report(node).stream().flatMap(it -> it.replicas().values().stream());
    return group
        .replica(node)
        .map(Stream::of)
        .orElse(ofNode)
        .anyMatch(it -> it.condition() == Condition.OLD_COPY);
  }

  /** A survivor that goes on alone begins a new group, which the old replicas do not follow. */
  private static boolean isContinued(ReplicaReport log, ReplicaReport own) {
    return log.term() - own.term() > RaftReplica.TERMS_OF_LOST_MEMBERS / 2;
  }

  private static Optional<ReplicaReport> logOf(GroupView group, NodeId node) {
    return group.replica(node).filter(replica -> replica.condition() != Condition.EMPTY);
  }

  /** A replica that does not report may have entries. */
  private boolean isEmpty(GroupView group, NodeId node) {
    return group.replica(node).filter(it -> it.condition() == Condition.EMPTY).isPresent()
        || (group.id().equals(Survey.RING)
            && survey.report(node).filter(NodeReport::lacksRing).isPresent());
  }
}
