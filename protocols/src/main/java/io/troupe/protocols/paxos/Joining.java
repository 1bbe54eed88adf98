package io.troupe.protocols.paxos;

import io.troupe.protocols.NodeId;
import io.troupe.protocols.quorum.QuorumSystem;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Decides when an acceptor may vote. One that has lost its disk has forgotten what it promised and
 * accepted (P5, atlasdb#1508), and an old disk may come back after another has taken its place. So
 * an acceptor that starts asks all members, itself included, who they are.
 *
 * <ul>
 *   <li><b>Nobody is a member.</b> All begin together. This takes every one of them, once: else a
 *       member that lost its disk could begin anew with one that was never there. And all must say
 *       so twice: what one said before another was there may be out of date.
 *   <li><b>It is a member.</b> It votes as soon as a quorum goes by its log. Until its first
 *       promise, a majority must do so too. Otherwise a small quorum could vote and lose its disks
 *       before the others know of the beginning, and all would begin anew without those votes.
 *   <li><b>The others are members, and it is not.</b> It has lost what it knew. It takes a ballot
 *       that is larger than any it can have voted for, has others promise it, and takes over the
 *       latest that they have accepted. Enough others are those that every quorum of phase 2 has
 *       one of, without counting itself. So this is phase 1 of a ballot of its own, in which it
 *       accepts alone; whatever was chosen with its help is found, and whatever could still be
 *       chosen with its earlier votes is refused.
 * </ul>
 *
 * <p>Logs of those that began together have even numbers, others odd ones. Not thread-safe.
 */
public final class Joining {
  /**
   * The distance between the largest ballot that others know and that of an acceptor that has lost
   * its memory. It may have voted for ballots that reached nobody else. Proposers use rounds one
   * after another, so they would need days without contact to the others to use so many.
   */
  static final long LEAP = 1L << 40;

  /**
   * Questions, and rounds, for each number of a life. Lives are numbered by the clock. So a later
   * ballot of this kind is above an earlier one, and above what proposers have made of that, also
   * if nobody who is asked knows of it.
   */
  private static final int QUESTION_NUMBER_BITS = 20;

  private final NodeId self;
  private final QuorumSystem quorums;
  private final long life;
  private final Map<NodeId, AcceptorMembership> heard = new HashMap<>();
  private final Map<NodeId, Ballot> voters = new HashMap<>();
  private final Set<NodeId> recalled = new HashSet<>();
  private Map<NodeId, Long> beginners = Map.of();
  private AcceptorMembership standing;
  private Ballot ballot = Ballot.NONE;
  private long question;
  private long outdated;
  private boolean asksAgain;
  private boolean votes;
  private BooleanSupplier beginPermit = () -> true;

  /** Whether the acceptor has promised something as a member. */
  private boolean hasPromised;

  /**
   * Creates the start of an acceptor.
   *
   * @param remembered its standing in its last life
   * @param hasPromised whether it remembers a promise
   * @param life larger than that of any earlier one, also on another disk
   * @throws IllegalStateException if it is a member among others than these
   */
  public Joining(
      NodeId self,
      QuorumSystem quorums,
      AcceptorMembership remembered,
      boolean hasPromised,
      long life) {
    this.self = self;
    this.hasPromised = hasPromised;
    this.quorums = quorums;
    this.life = life;
    this.question = life << QUESTION_NUMBER_BITS;
    this.outdated = question;
    this.standing = remembered.log() > 0 ? remembered : AcceptorMembership.outside(2 * life);
    if (isOfOthers(remembered)) {
      throw new IllegalStateException(
          "members cannot be changed: "
              + quorums.members()
              + " are configured, but the journal of "
              + self
              + " has the members "
              + remembered.members().keySet());
    }
  }

  /**
   * Has this acceptor ask {@code permit} before it begins with others that are no members either.
   * Without the permit, it becomes a member once another one has begun.
   */
  public void beginOnlyWith(BooleanSupplier permit) {
    beginPermit = permit;
  }

  /** Returns whether the acceptor may promise and accept. It stays so. */
  public boolean votes() {
    return votes;
  }

  public AcceptorMembership standing() {
    return standing;
  }

  /**
   * Returns the ballot under which it takes over what others have accepted; {@link Ballot#NONE} if
   * it does not.
   */
  public Ballot ballot() {
    return ballot;
  }

  /** Returns what to ask every member for, again and again, until it votes. */
  public Introduction question() {
    question++;
    return new Introduction(question, standing, ballot);
  }

  /** Returns, once, whether there is something new to ask, so that it should not wait. */
  public boolean asksAgain() {
    boolean asks = asksAgain && !votes;
    asksAgain = false;
    return asks;
  }

  /** Earlier questions are out of date, and so are their answers. */
  private void askAnew() {
    outdated = question;
    asksAgain = true;
    heard.clear();
  }

  /** Returns the answer to a question. Its standing must be durable before it leaves. */
  public Introduction answer(NodeId from, Introduction asked) {
    AcceptorMembership theirs = asked.standing();
    boolean takesItsPlace = theirs.isMember() || !asked.ballot().equals(Ballot.NONE);
    if (standing.isMember() && takesItsPlace && quorums.contains(from)) {
      standing = standing.knowing(Map.of(from, theirs.log()));
    } else {
      joinIfAmongFirst(theirs);
    }
    return new Introduction(asked.question(), standing, asked.ballot());
  }

  /**
   * Takes an answer. Another question may follow from it.
   *
   * @param highest the largest ballot that an acceptor which votes has promised
   */
  public void hear(NodeId from, Introduction answer, Optional<Ballot> highest) {
    AcceptorMembership theirs = answer.standing();
    boolean isOutdated = answer.question() <= outdated || answer.question() > question;
    if (votes || isOutdated || !quorums.contains(from)) {
      return;
    }
    if (theirs.logOf(self) > standing.log()) {
      startAnew(theirs.logOf(self));
    }
    heard.put(from, theirs);
    if (isOfOthers(theirs)) {
      return; // people must correct a configuration
    }
    highest.ifPresent(promised -> voters.put(from, promised));
    joinIfAmongFirst(theirs);
    if (!standing.isMember() && ballot.equals(Ballot.NONE)) {
      beginOrTakeOver();
    }
    decide();
  }

  /** Another disk has taken the place of this one, or has had a clock that was ahead. */
  private void startAnew(long newer) {
    standing = AcceptorMembership.outside((newer + 1) | 1);
    ballot = Ballot.NONE;
    voters.clear();
    recalled.clear();
    askAnew();
  }

  /** If the members began with this very log, which was empty then and is so now, it is one. */
  private void joinIfAmongFirst(AcceptorMembership theirs) {
    boolean isAmongFirst =
        theirs.logOf(self) == standing.log() && standing.log() % 2 == 0 && !isOfOthers(theirs);
    if (!standing.isMember() && isAmongFirst) {
      begin(theirs.members());
    }
  }

  private void begin(Map<NodeId, Long> members) {
    standing = standing.knowing(members);
    hasPromised = false;
    askAnew();
  }

  private void beginOrTakeOver() {
    boolean isNew = heard.values().stream().noneMatch(AcceptorMembership::isMember);
    if (isNew && heard.keySet().containsAll(quorums.members())) {
      if (!beginPermit.getAsBoolean()) {
        return;
      }
      Map<NodeId, Long> all = new TreeMap<>();
      heard.forEach((node, theirs) -> all.put(node, theirs.log()));
      if (all.equals(beginners)) {
        begin(all);
      } else {
        beginners = all;
        askAnew();
      }
    } else if (quorums.isPhase2Lost(voters.keySet())) {
      standing = AcceptorMembership.outside(standing.log() | 1);
      Ballot highest = voters.values().stream().reduce(Ballot.NONE, Ballot::max);
      long round = Math.max(highest.round() + LEAP, life << QUESTION_NUMBER_BITS);
      ballot = new Ballot(round, self, standing.log());
      asksAgain = true;
    }
  }

  /**
   * One that is no member has perhaps forgotten a newer log. So it counts only when all have
   * answered, and none knows one.
   */
  private void decide() {
    boolean haveAllAnswered = heard.keySet().containsAll(quorums.members());
    Set<NodeId> agreeing = new HashSet<>();
    agreeing.add(self);
    heard.forEach((node, theirs) -> {
      if (theirs.isMember() ? theirs.logOf(self) == standing.log() : haveAllAnswered) {
        agreeing.add(node);
      }
    });
    boolean isMajority = QuorumSystem.majority(quorums.members()).isPhase2Quorum(agreeing);
    votes = standing.isMember() && quorums.isPhase2Quorum(agreeing) && (hasPromised || isMajority);
  }

  /**
   * {@code from} has promised the ballot and handed over all that it had accepted. Returns whether
   * enough others have, so that {@link #rejoin} can follow.
   */
  public boolean recalled(NodeId from) {
    recalled.add(from);
    return quorums.isPhase2Lost(recalled);
  }

  /**
   * Returns the state in which an acceptor takes over {@code latest}, the latest that enough others
   * have accepted: under its own ballot, unless it was accepted above that meanwhile.
   */
  public <V> AcceptorState<V> takenOver(LastAccepted<V> latest) {
    if (latest.ballot().isAbove(ballot)) {
      return new AcceptorState<>(latest.ballot(), latest);
    }
    return new AcceptorState<>(
        ballot,
        latest
            .proposal()
            .<LastAccepted<V>>map(it -> new Proposal<>(ballot, it.value()))
            .orElseGet(LastAccepted::nothing));
  }

  /** The acceptor has taken over what it must know: it is a member again. */
  public void rejoin() {
    heard.values().forEach(theirs -> standing = standing.knowing(theirs.members()));
    standing = standing.knowing(Map.of(self, standing.log()));
    ballot = Ballot.NONE;
    hasPromised = true;
    asksAgain = true;
    decide();
  }

  private boolean isOfOthers(AcceptorMembership some) {
    return some.isMember() && !some.members().keySet().equals(Set.copyOf(quorums.members()));
  }

  /** Returns a phrase for people: what the acceptor waits for. */
  @Override
  public String toString() {
    if (votes) {
      return "votes";
    }
    String from = "heard from " + new TreeMap<>(heard).keySet() + " of " + quorums.members();
    for (Map.Entry<NodeId, AcceptorMembership> each : heard.entrySet()) {
      if (isOfOthers(each.getValue())) {
        return each.getKey()
            + " was started with other members: "
            + each.getValue().members().keySet();
      }
    }
    if (standing.isMember()) {
      return !hasPromised && quorums.isPhase2Quorum(heard.keySet())
          ? from + ". Before its first promise, a majority of the members must answer"
          : from + ", which is not a quorum";
    }
    return ballot.equals(Ballot.NONE)
        ? from + ". At the first start, all members must run at the same time"
        : from + ", and is copying what they have accepted";
  }
}
