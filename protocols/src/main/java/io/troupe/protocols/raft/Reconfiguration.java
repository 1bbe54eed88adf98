package io.troupe.protocols.raft;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Refusal.ChangeInProgress;
import io.troupe.protocols.raft.Refusal.NoSuchChange;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Says what a leader appends to change the members (§6). Never two entries about members that are
 * not committed (P25), and none before an entry of the leader's term is (R8).
 */
final class Reconfiguration {
  private final RaftContext context;
  private final Followers followers;

  Reconfiguration(RaftContext context, Followers followers) {
    this.context = context;
    this.followers = followers;
  }

  /**
   * Returns why {@code change} cannot be begun now, if it cannot.
   *
   * @param hasOldLease whether somebody relies on a lease from before the last entry about members.
   *     A renewal takes a voter away at once, and after two the others can decide without that
   *     lease's quorum
   */
  Optional<Refusal> refusal(RaftInput.ChangeMembers change, boolean hasOldLease, long nowNanos) {
    Members members = context.membership.members();
    if (members.isDestroyed()) {
      return Optional.of(new NoSuchChange("the group was destroyed"));
    } else if (!context.hasCommittedInTerm()) {
      return Optional.of(new Refusal.LeaderIsNew());
    } else if (context.log().splitOffAt() > 0) {
      String why = "the log has entries of the lost group until a snapshot is taken; try again";
      return Optional.of(new NoSuchChange(why));
    } else if (!isCommitted() || members.stage() == Members.Stage.JOINT) {
      return Optional.of(new ChangeInProgress(members));
    } else if (!change.from().isEmpty()
        && !Set.copyOf(change.from()).equals(Set.copyOf(members.next()))) {
      return Optional.of(
          new NoSuchChange(
              "the change starts from %s, but the members are %s; repeat it with those"
                  .formatted(change.from(), members)));
    } else if (change.renewed().isPresent() && hasOldLease) {
      // Settled members may follow a renewal at once. The shell tries again, and the lease ends.
      boolean isSettled = members.stage() == Members.Stage.SETTLED;
      return Optional.of(isSettled ? new Refusal.LeaderIsNew() : new ChangeInProgress(members));
    } else if (change.renewed().isPresent()) {
      return mayRenew(members, change.renewed().get())
          ? refusalToDoWithout(members, change.renewed().get(), nowNanos)
          : Optional.of(
              new NoSuchChange("only another voter can be renewed; the members are " + members));
    }
    boolean isNothing =
        members.stage() == Members.Stage.SETTLED
            && !change.voters().isEmpty()
            && members.changedTo(change.voters()).equals(members);
    return isNothing
        ? Optional.of(new NoSuchChange("the members are " + members + " already"))
        : refusalToChange(members, change.voters(), nowNanos);
  }

  private boolean mayRenew(Members members, NodeId lost) {
    return !lost.equals(context.self) && members.voters().contains(lost);
  }

  /**
   * A renewal takes a voter away at once. If the others are no majority, the group could never
   * commit that, nor take it back.
   */
  private Optional<Refusal> refusalToDoWithout(Members members, NodeId lost, long nowNanos) {
    Members others = members.renewing(lost);
    if (hasMajority(others, id -> followers.canRelyOn(id, nowNanos))) {
      return Optional.empty();
    }
    boolean hasItsLog = followers.canRelyOn(lost, nowNanos);
    if (hasMajority(others, id -> followers.isHeard(id, nowNanos))
        || (!hasItsLog && followers.isHeard(lost, nowNanos))) {
      return Optional.of(new Refusal.LeaderIsNew());
    }
    String why =
        hasItsLog
            ? "%s has its log, and the group has no majority without it; the members are %s"
            : "the voters beside %s are no majority now: start those of %s that are away";
    return Optional.of(new NoSuchChange(why.formatted(lost, members)));
  }

  /** Once it is joint, a change needs a majority of the new voters, also to be taken back. */
  private Optional<Refusal> refusalToChange(Members members, List<NodeId> voters, long nowNanos) {
    if (voters.isEmpty() || areHeard(members.changedTo(voters), nowNanos)) {
      return Optional.empty();
    }
    return Optional.of(
        new NoSuchChange(
            "no majority of %s is heard with its log: start or replace those nodes first"
                .formatted(voters)));
  }

  private boolean areHeard(Members members, long nowNanos) {
    return members.stage() != Members.Stage.JOINT
        || hasMajority(members, id -> followers.isHeard(id, nowNanos));
  }

  private static boolean hasMajority(Members members, Predicate<NodeId> counts) {
    return members.quorums().isPhase2Quorum(members.all().stream().filter(counts).toList());
  }

  /** Returns the first entry of a change that is not refused. It replaces one under way. */
  Members first(RaftInput.ChangeMembers change) {
    Members members = context.membership.members();
    if (change.renewed().isPresent()) {
      return members.renewing(change.renewed().get());
    }
    return change.voters().isEmpty() ? members.destroyed() : members.changedTo(change.voters());
  }

  /** Returns the next entry of the change under way, whoever began it, if it is time for that. */
  Optional<Members> next(long nowNanos) {
    Members members = context.membership.members();
    if (!isCommitted() || !context.hasCommittedInTerm()) {
      return Optional.empty();
    }
    return switch (members.stage()) {
      case LEARNING ->
          followers.haveLearnt(members.learners(), nowNanos)
                  && areHeard(members.advanced(), nowNanos)
              ? Optional.of(members.with(followers.logsOf(members.learners())).advanced())
              : Optional.empty();
      case JOINT -> Optional.of(members.advanced());
      case SETTLED, DESTROYED -> Optional.empty();
    };
  }

  /** Returns whether the leader does not count any more, and is certain of it. */
  boolean endsLeadership() {
    return isCommitted() && !context.membership.quorums().contains(context.self);
  }

  private boolean isCommitted() {
    return context.membership.isCommitted(context.commitIndex());
  }
}
