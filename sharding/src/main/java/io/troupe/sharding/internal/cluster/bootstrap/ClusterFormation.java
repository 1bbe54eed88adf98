package io.troupe.sharding.internal.cluster.bootstrap;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.Majority;
import io.troupe.sharding.internal.cluster.bootstrap.PekkoAccess.Membership;
import io.troupe.sharding.internal.cluster.ring.LocalNode;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides whether a node that has found no member forms a Pekko Cluster. Deterministic: it has no
 * clock, and counts rounds. Not thread-safe.
 *
 * <p>If all nodes answer that they are outside any cluster, the first node forms one. If some are
 * silent, the leader of the ring group does, after a wait. Raft elects one leader among the true
 * voters, whichever links fail, and however old the placement is that a node has stored.
 *
 * <p>The first node and the leader may be ready at the same moment. So a node first becomes a
 * {@linkplain #isCandidate candidate}, and then asks the other nodes again. Of two candidates, at
 * least one hears of the other. The one with the higher address then gives way.
 */
final class ClusterFormation {
  /** The number of rounds for which an answer counts. */
  static final int ANSWER_ROUNDS = 12;

  /** The number of rounds in which a node that has decided to form a cluster becomes a member. */
  private static final int FORMING_ROUNDS = 2;

  /**
   * The nodes whose answers matter.
   *
   * @param nodes those of the store; or the founding nodes, if this node knows no store
   * @param voters of the ring group; none if this node knows no store
   * @param peers the addresses of the nodes that the gateway hears
   */
  record Nodes(
      NodeId self,
      Collection<NodeId> nodes,
      List<NodeId> voters,
      Map<NodeId, String> peers,
      Listed listed) {}

  /**
   * The other seed nodes, or the contact points of Cluster Bootstrap.
   *
   * @param isComplete false if a contact point has not told its address
   */
  record Listed(Set<String> addresses, boolean isComplete) {}

  private record Answer(Membership membership, long asked, long received) {}

  private final String ownAddress;
  private final long roundsToWait;
  private final Map<String, Answer> answers = new HashMap<>();
  private long round;
  private long lastNewcomer;
  private long lastNotFirstOfAll;
  private long lastNotLeadingMajority;
  private long lastNotReadyLeader;

  /**
   * @param roundsToWait for silent nodes
   */
  ClusterFormation(String ownAddress, long roundsToWait) {
    this.ownAddress = ownAddress;
    this.roundsToWait = roundsToWait;
  }

  /** Begins a round, and returns its number. */
  long nextRound() {
    round++;
    answers.values().removeIf(answer -> round - answer.received() > ANSWER_ROUNDS);
    return round;
  }

  /**
   * @param asked the round of the question
   */
  void onAnswer(String address, long asked, Membership membership) {
    Answer earlier = answers.get(address);
    if (earlier == null) {
      lastNewcomer = round;
    }
    // Answers take different numbers of messages, and so can overtake each other.
    if (earlier == null || asked >= earlier.asked()) {
      answers.put(address, new Answer(membership, asked, round));
    }
  }

  /** Returns the addresses that have just answered as members, sorted. */
  List<String> members() {
    return addressesOf(Membership.MEMBER);
  }

  private List<String> addressesOf(Membership membership) {
    return answers.entrySet().stream()
        .filter(answer -> answer.getValue().membership() == membership)
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  /**
   * Returns whether this node forms a cluster now. Call it in each round.
   *
   * @param isFirst whether this is the node that forms a cluster if all nodes answer
   * @param leads whether this is the node that forms a cluster if only a majority answers
   */
  boolean decide(Nodes known, boolean isFirst, boolean leads) {
    boolean hasMembers = !members().isEmpty();
    List<String> rivals = addressesOf(Membership.CANDIDATE);
    boolean givesWay = rivals.stream().anyMatch(rival -> rival.compareTo(ownAddress) < 0);
    if (hasMembers || givesWay || !isFirst || !areAllOutside(known)) {
      lastNotFirstOfAll = round;
    }
    if (hasMembers || !leads || !isMajority(known, outsideAfter(0))) {
      lastNotLeadingMajority = round;
    }
    // Only later questions count, as another node may have been the first or the leader before.
    long firstFrom = lastNotFirstOfAll + FORMING_ROUNDS;
    long leaderFrom = lastNotLeadingMajority + roundsToWait;

    // A newcomer may be the last node that the first node has waited for.
    boolean isSettled = round - lastNewcomer > ANSWER_ROUNDS;
    if (givesWay
        || round <= leaderFrom
        || !isSettled
        || !areEnough(known, outsideAfter(leaderFrom))) {
      lastNotReadyLeader = round;
    }
    // The questions of a round are asked before its decision.
    long candidateFrom = lastNotReadyLeader + 1;
    return rivals.isEmpty()
        && (haveAllAnsweredAfter(firstFrom) || haveAllAnsweredAfter(candidateFrom));
  }

  /** A node that answers may be a candidate, even if the gateway does not hear it. */
  private boolean haveAllAnsweredAfter(long earlierRound) {
    return round > earlierRound && outsideAfter(earlierRound).containsAll(answers.keySet());
  }

  /** Returns whether other nodes must be told, before the next round, that this node may form. */
  boolean isCandidate() {
    return round > Math.min(lastNotFirstOfAll, lastNotReadyLeader);
  }

  /** Returns whether all nodes have just answered that they are no members. */
  boolean areAllOutside(Nodes known) {
    return areAll(known, outsideAfter(0));
  }

  private Set<String> outsideAfter(long earlierRound) {
    return answers.entrySet().stream()
        .filter(answer ->
            answer.getValue().membership() != Membership.MEMBER
                && answer.getValue().asked() > earlierRound)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  private static boolean areAll(Nodes known, Set<String> addresses) {
    return known.listed().isComplete()
        && addresses.containsAll(known.listed().addresses())
        && addresses.containsAll(known.peers().values())
        && known.nodes().stream().allMatch(node -> isAmong(node, addresses, known));
  }

  private static boolean areEnough(Nodes known, Set<String> addresses) {
    return isMajority(known, addresses) && addresses.containsAll(known.peers().values());
  }

  private static boolean isMajority(Nodes known, Set<String> addresses) {
    return Majority.of(known.voters(), node -> isAmong(node, addresses, known));
  }

  private static boolean isAmong(NodeId node, Set<String> addresses, Nodes known) {
    return node.equals(known.self())
        || addresses.stream()
            .anyMatch(it -> it.equals(known.peers().get(node)) || LocalNode.isNamedAfter(node, it));
  }
}
