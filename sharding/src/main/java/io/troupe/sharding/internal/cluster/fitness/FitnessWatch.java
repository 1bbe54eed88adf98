package io.troupe.sharding.internal.cluster.fitness;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.Backoff;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.ring.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Judges this node by the notes of the other nodes, and says which of them to ask. A node asks when
 * its own facts have changed, and when its judgement needs fresh evidence. So nodes whose links and
 * speed stay as they are send hardly anything. Not thread-safe.
 */
final class FitnessWatch {
  /** The age at which a note is renewed while it decides something. */
  private static final Duration FRESH = Duration.ofSeconds(1);

  /** The age at which any note is renewed, as an old note may have overtaken a new one. */
  private static final Duration OLD = Duration.ofSeconds(30);

  private final NodeId self;
  private final PeerNotes notes = new PeerNotes();
  private final MissedNodes missed;
  private final Lateness lateness = new Lateness();
  private final Probation probation =
      new Probation(
          new Backoff(Duration.ofSeconds(20), Duration.ofMinutes(5)), Duration.ofMinutes(10));
  private final FlappingNodeDetector flapping = new FlappingNodeDetector();
  private FitnessVerdict standing = FitnessVerdict.UNKNOWN;
  private Handicap lasting = Handicap.NONE;
  private Set<NodeId> reached = Set.of();
  private long changedNanos;
  private boolean wasStarved;
  private boolean isDowned;

  FitnessWatch(NodeId self, Duration lease, long nowNanos) {
    this.self = self;
    this.missed = new MissedNodes(notes, lease);
    this.changedNanos = nowNanos;
  }

  /** Sets whether Pekko Cluster has downed this node, for the next {@link #look}. */
  void setDowned(boolean isDowned) {
    this.isDowned = isDowned;
  }

  /**
   * Judges anew, at a tick. Returns the nodes that should get a {@link #question}.
   *
   * @param store the nodes of the store. Any other node leads nothing, and asks nobody
   * @param nowReached the nodes that this node reaches, also guests and itself
   * @param support returns the number of the support that this node gives another
   * @param delay how late the tick has come
   */
  List<NodeId> look(
      List<NodeId> store,
      Set<NodeId> nowReached,
      Function<NodeId, Long> support,
      Duration delay,
      long nowNanos) {
    List<NodeId> peers =
        store.contains(self)
            ? store.stream()
                .filter(node -> !node.equals(self) && nowReached.contains(node))
                .toList()
            : List.of();
    notes.keep(Set.copyOf(peers));
    missed.look(store, nowReached, nowNanos);
    lateness.look(delay, notes.all(), nowNanos);
    flapping.look(
        store.stream().filter(node -> !node.equals(self)).toList(),
        peers.stream().collect(Collectors.toMap(node -> node, support)),
        nowNanos);
    lasting =
        isDowned
            ? Handicap.DOWNED
            : new Handicap(missed.lasting().size(), lateness.isStarved(nowNanos));
    if (lasting.isStarved() || missed.hasLostLink()) {
      probation.renew(nowNanos);
    }
    wasStarved = lasting.isStarved() || (wasStarved && probation.lasts(nowNanos));
    Handicap seeming =
        isDowned ? Handicap.DOWNED : new Handicap(missed.seeming(), lateness.seemsStarved());
    update(
        notes.all().isEmpty()
            ? FitnessVerdict.UNKNOWN
            : new FitnessVerdict(
                seeming, probation.lasts(nowNanos) || !flapping.isSteady(nowNanos)),
        nowReached,
        nowNanos);
    return peers.stream().filter(peer -> needsAnswerOf(peer, nowNanos)).toList();
  }

  private void update(FitnessVerdict nowStanding, Set<NodeId> nowReached, long nowNanos) {
    if (!nowStanding.equals(standing) || !nowReached.equals(reached)) {
      standing = nowStanding;
      reached = nowReached;
      changedNanos = nowNanos;
    }
  }

  private boolean needsAnswerOf(NodeId peer, long nowNanos) {
    boolean isAllWell =
        !lateness.isLate()
            && notes
                .of(peer)
                .filter(note -> note.standing().equals(FitnessVerdict.FIT))
                .isPresent();
    return !notes.hasAnsweredSince(peer, changedNanos)
        || !notes.hasAnsweredSince(peer, nowNanos - (isAllWell ? OLD : FRESH).toNanos())
        || notes.of(peer).filter(missed::needsAnswerTo).isPresent();
  }

  FitnessNote question(long nowNanos) {
    return new FitnessNote(self, true, nowNanos, lateness.oftenMillis(), standing, reached);
  }

  /** Answers with the nodes that are reached at this moment, as the asker needs fresh evidence. */
  FitnessNote answer(FitnessNote question, Set<NodeId> nowReached, long nowNanos) {
    update(standing, nowReached, nowNanos);
    return new FitnessNote(
        self, false, question.askedNanos(), lateness.oftenMillis(), standing, reached);
  }

  void onNote(FitnessNote note) {
    notes.add(note);
  }

  /** Returns whether the judgement may be about to change, so that ticks should come soon. */
  boolean isUnsettled(long nowNanos) {
    return nowNanos - changedNanos < FRESH.toNanos()
        || missed.seeming() > lasting.missed()
        || lateness.isInDoubt();
  }

  Fitness fitness() {
    return new Fitness(
        lasting,
        notes.all().stream()
            .collect(Collectors.toUnmodifiableMap(FitnessNote::sender, FitnessNote::standing)),
        FitnessVerdict.UNKNOWN);
  }

  /** Returns the nodes for whose sake this node gives up its leaders. */
  List<NodeId> missedNodes() {
    return missed.lasting();
  }

  /** Also during the probation: a node that leads nothing may need little CPU, and seem well. */
  List<Finding> problems() {
    return wasStarved
        ? List.of(
            FindingCode.CPU_STARVED.of(
                "node %s has run much later than the other nodes, and leaves its shards to them for now"
                    .formatted(self),
                "raise its CPU limit, and check it for CPU throttling, swapping and garbage"
                    + " collection"))
        : List.of();
  }
}
