package io.troupe.actors.internal.group.replica;

import io.troupe.actors.Leadership;
import io.troupe.actors.internal.group.GroupContext;
import io.troupe.actors.internal.group.ReplicaCommand;
import io.troupe.actors.internal.group.client.ClientCommand;
import io.troupe.actors.internal.group.client.LeadershipUsers;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LeaderPreference;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.raft.RaftReplica;
import io.troupe.protocols.raft.RoleKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands leadership over in good order: first, whatever runs because this node leads finishes, while
 * the group still takes its writes; then another replica is told to stand. Belongs to the replica
 * actor.
 */
final class HandOver {
  private static final Logger LOG = LoggerFactory.getLogger(HandOver.class);

  /** Election timeouts between two offers of leadership to the preferred leader. */
  private static final int TIMEOUTS_BETWEEN_OFFERS = 10;

  /** A voter that lacks more entries may not get them in the time of a transfer. */
  private static final long MAX_LAG_OF_SUCCESSOR = 1_000;

  /** The users that relied on this leader when {@code round} began have finished, or one failed. */
  record UsersFinished(Round round, boolean hasFailed) implements ReplicaCommand {}

  /**
   * One time that the users of a leader are asked to finish.
   *
   * @param changes the {@link LeadershipUsers#changes} before they were asked
   */
  record Round(long number, Optional<NodeId> target, boolean mayRefuse, long changes) {}

  private final GroupContext context;
  private final RaftReplica raft;
  private final Consumer<RaftInput> step;
  private final LeadershipUsers users;
  private final ActorRef<ReplicaCommand> replica;
  private final LeaderPreference preference;
  private final List<CompletableFuture<Done>> waiting = new ArrayList<>();
  private boolean isRunning;
  private long lastRound;
  private long nextLeaveNanos = Long.MIN_VALUE;
  private long giveUpNanos = Long.MAX_VALUE;

  HandOver(
      GroupContext context,
      RaftReplica raft,
      Consumer<RaftInput> step,
      LeadershipUsers users,
      ActorRef<ReplicaCommand> replica) {
    this.context = context;
    this.raft = raft;
    this.step = step;
    this.users = users;
    this.replica = replica;
    long timeout = context.electionTimeoutNanos();
    this.preference =
        new LeaderPreference(
            context.self(),
            context.settings()::preferredLeader,
            timeout,
            TIMEOUTS_BETWEEN_OFFERS * timeout,
            context.now());
  }

  /** Hands over, and answers when that has ended. */
  void begin(ClientCommand.HandOver asked) {
    waiting.add(asked.done());
    begin(asked.target(), false);
  }

  /**
   * Hands over if {@code target} could lead at once, and no user refuses. An offer to this node
   * itself counts only in a new group.
   */
  void offer(NodeId target) {
    if (target.equals(context.self())) {
      step.accept(new RaftInput.LeadFirst());
    } else if (raft.couldHandOver(target, context.now())) {
      begin(Optional.of(target), true);
    }
  }

  /** Offers the leadership if this node's disk is behind, or another node is preferred. */
  void offerIfDue() {
    raft.successorOfSlowDisk(context.now()).ifPresent(this::offer);
    preference.takeOffer(context.now()).ifPresent(this::offer);
  }

  /**
   * Hands over because the state machine hangs or reads a snapshot, at most once in each disk stall
   * timeout.
   */
  void leaveUnfitMachine(boolean isRestoring) {
    if (!isRunning && context.now() >= nextLeaveNanos && raft.members().voters().size() > 1) {
      nextLeaveNanos = context.now() + context.settings().raft().diskStallTimeoutNanos();
      LOG.warn(
          isRestoring
              ? "group {}: this node still reads a snapshot, so another replica is asked to lead"
              : "group {}: its state on this node has hung for troupe.raft.disk-stall-timeout, so"
                  + " another replica is asked to lead. Check the disk",
          context.group());
      begin(Optional.empty(), false);
    }
  }

  /** Hands over for good: the group has done without this replica. */
  void leave() {
    begin(Optional.empty(), false);
  }

  /** Returns when a transfer is given up or an offer is due; mostly never. */
  long dueNanos() {
    return Math.min(giveUpNanos, preference.dueNanos());
  }

  /**
   * Gives up a transfer that has taken too long. A leader that is no voter tries any voter next. It
   * does not resume its users, because Raft soon ends its leadership without waiting for them.
   */
  void expire(long nowNanos) {
    if (nowNanos < giveUpNanos) {
      return;
    }
    if (isVoter()) {
      resumeUsers();
      end();
    } else {
      end();
      leave();
    }
  }

  void leaderChanged(Optional<NodeId> leader) {
    preference.leaderIs(leader, context.now());
    if (leader.filter(node -> !node.equals(context.self())).isPresent()) {
      end();
    }
  }

  /**
   * @param mayRefuse whether this replica leads on if somebody cannot finish in time
   */
  private void begin(Optional<NodeId> target, boolean mayRefuse) {
    if (raft.role() != RoleKind.LEADER) {
      end();
    } else if (raft.members().all().equals(List.of(context.self()))) {
      resumeUsers();
      end();
    } else if (!isRunning) {
      isRunning = true;
      Round round = new Round(++lastRound, target, mayRefuse, users.changes());
      users
          .finish(mayRefuse)
          .whenComplete((done, failure) -> replica.tell(new UsersFinished(round, failure != null)));
    }
  }

  /** A transfer ends the lease at once, so all must have finished since the last change (I30). */
  void onFinished(UsersFinished finished) {
    Round round = finished.round();
    if (!isRunning || round.number() != lastRound) {
      return;
    }
    if (round.changes() != users.changes()) {
      isRunning = false;
      begin(round.target(), round.mayRefuse());
    } else if (round.mayRefuse() && finished.hasFailed()) {
      goOn();
    } else {
      giveUpNanos = context.now() + context.electionTimeoutNanos();
      step.accept(new RaftInput.TransferLeadership(round.target().or(this::successor)));
    }
  }

  /** Returns the preferred successor that has most of the log. */
  private Optional<NodeId> successor() {
    Map<NodeId, Long> lags = raft.lag();
    ToLongFunction<NodeId> lag = node -> lags.getOrDefault(node, Long.MAX_VALUE);
    return users.successors().stream()
        .filter(node -> raft.members().quorums().contains(node))
        .filter(node -> lag.applyAsLong(node) <= MAX_LAG_OF_SUCCESSOR)
        .min(Comparator.comparingLong(lag));
  }

  /** Leads on, unless a hand-over that cannot be refused was asked for meanwhile. */
  private void goOn() {
    isRunning = false;
    if (waiting.isEmpty() && isVoter()) {
      resumeUsers();
    } else {
      begin(Optional.empty(), false);
    }
  }

  private boolean isVoter() {
    return raft.members().quorums().contains(context.self());
  }

  /** Users that have finished go on if they hear that this replica leads. */
  private void resumeUsers() {
    users.leaderChanged(new Leadership(raft.term(), raft.leader()));
  }

  /** Another replica leads, or none could be found that does. */
  void end() {
    isRunning = false;
    giveUpNanos = Long.MAX_VALUE;
    waiting.forEach(done -> done.complete(Done.getInstance()));
    waiting.clear();
  }
}
