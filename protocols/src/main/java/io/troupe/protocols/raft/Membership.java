package io.troupe.protocols.raft;

import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.quorum.Flexible;
import io.troupe.protocols.quorum.QuorumSystem;
import io.troupe.protocols.raft.RaftMessage.AppendEntries;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Says who the members of the group are, by the log of this replica, and what it may do as one of
 * them. {@link #read} must be called whenever the log may say something else.
 */
final class Membership {
  private final NodeId self;
  private final PersistentState state;
  private final Members configured;
  private final boolean mayBegin;

  /** Whether this replica may call the election that begins the group. */
  BooleanSupplier beginPermit = () -> true;

  /** Nodes that were heard to be of another group. */
  private final Set<NodeId> otherGroups = new HashSet<>();

  /**
   * The group of the leader that was followed while the log was empty, and its term. A later leader
   * may begin another group: the first one may have died before its entry was durable anywhere.
   */
  private long followedGroup;

  private long followedTerm;

  private Members members;
  private QuorumSystem quorums;
  private List<NodeId> peers;

  /**
   * @param configured who the members are until the log names any
   * @param mayBegin whether this replica may help to begin the group, if its log is empty
   */
  Membership(NodeId self, PersistentState state, Members configured, boolean mayBegin) {
    this.self = self;
    this.state = state;
    this.configured = configured;
    this.mayBegin = mayBegin;
    this.members = state.log().members().orElse(configured);
    this.quorums = quorumsOf(members);
    this.peers = peersAmong(members);
  }

  void read() {
    members = state.log().members().orElse(configured);
    quorums = quorumsOf(members);
    peers = peersAmong(members);
  }

  /** Returns the members that this replica goes by: those that its log names last. */
  Members members() {
    return members;
  }

  /** Returns the members as of {@code index}, which is not before the log's start. */
  Members at(long index) {
    return state.log().membersAt(index).orElse(configured);
  }

  /** Returns the voters before the last change, if the log has it in {@code term}; else nobody. */
  List<NodeId> votersBeforeChangeIn(long term) {
    long index = state.log().membersIndex();
    return index > 1 && state.log().termAt(index) == term ? at(index - 1).voters() : List.of();
  }

  /** Returns who decides, by {@link #members}. */
  QuorumSystem quorums() {
    return quorums;
  }

  /** Returns whether the members are three voters, this replica among them, and nobody else. */
  boolean hasThreeVoters() {
    return members.stage() == Members.Stage.SETTLED
        && members.voters().size() == 3
        && peers.size() == 2;
  }

  /** Returns all other members, also those that do not count. */
  List<NodeId> peers() {
    return peers;
  }

  /**
   * Returns who decides. A group begins when all its first members agree: else two of them that
   * have lost their disks could begin it anew, and forget what the third one holds.
   */
  private QuorumSystem quorumsOf(Members some) {
    return hasNoLog() ? new Flexible(some.voters(), some.voters().size(), 1) : some.quorums();
  }

  private List<NodeId> peersAmong(Members some) {
    return some.all().stream().filter(node -> !node.equals(self)).toList();
  }

  private boolean hasNoLog() {
    return state.log().last().equals(LogPosition.ORIGIN);
  }

  /** Returns whether the members are certain to stay until they are changed again. */
  boolean isCommitted(long commitIndex) {
    RaftLog log = state.log();
    return log.members().isPresent() && log.membersIndex() <= commitIndex;
  }

  /**
   * Returns whether this replica may ask for votes. One that is to leave still may while the entry
   * that says so is not committed: nobody else may have a log that is as long (diss. §4.2.2). So
   * may one that does not count, if a candidate asks for its vote and cannot get it: it may have
   * led, and its log would keep the others from electing anybody.
   *
   * @param holdsMore whether a candidate lacks entries that this replica has
   */
  boolean mayStand(long commitIndex, boolean holdsMore) {
    if (hasNoLog()) {
      return mayBegin && isVoter(members) && beginPermit.getAsBoolean();
    } else if (holdsMore && !quorums.contains(self)) {
      return true;
    }
    long latest = state.log().membersIndex();
    return isVoter(members)
        || (latest > commitIndex
            && state.log().membersAt(latest - 1).filter(this::isVoter).isPresent());
  }

  private boolean isVoter(Members some) {
    long known = some.logOf(self);
    return some.quorums().contains(self) && (known == 0 || known == state.logName());
  }

  /**
   * Returns whether this replica would vote for a log that ends at {@code last}. Only a vote to
   * begin the group is ever refused for another reason than the log.
   */
  boolean accepts(LogPosition last) {
    return last.isAtLeastAsUpToDateAs(state.log().last()) && (last.index() > 0 || mayBegin);
  }

  /** Returns what stands beside the messages of this replica. */
  RaftHeader header() {
    return new RaftHeader(members.group(), state.logName(), state.incarnation());
  }

  /**
   * Returns whether a message comes from this replica's group, or from a node that has none yet.
   */
  boolean isOfThisGroup(RaftInput.Received input) {
    long theirs = input.header().group();
    boolean isFollowed = followedTerm == input.message().term();
    long own = members.group() == 0 && isFollowed ? followedGroup : members.group();
    if (own == 0 && input.message() instanceof AppendEntries) {
      followedGroup = theirs;
      followedTerm = input.message().term();
    }
    return theirs == 0 || own == 0 || theirs == own;
  }

  /**
   * Returns whether a message of another group shows for the first time that {@code node} is in it.
   * A voter's message of an earlier term does not: it may be late, from a first leader that has
   * lost its first entry. If that voter is in another group, it notices this group's later term.
   */
  boolean isNewsOfOtherGroup(NodeId node, boolean isOfEarlierTerm) {
    return !(isOfEarlierTerm && quorums.contains(node)) && otherGroups.add(node);
  }
}
