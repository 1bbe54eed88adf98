package io.troupe.sharding.internal.cluster.bootstrap;

import java.util.List;
import java.util.function.Function;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.setup.Setup;

/**
 * The parts of Pekko's remoting and of Pekko Cluster that a bootstrap uses. A simulation replaces
 * them by a {@link Replacement}. Nodes are named by their addresses. Thread-safe.
 */
public interface PekkoAccess {
  /** The place of a node. The names are sent to other nodes. */
  enum Membership {
    OUTSIDE,
    CANDIDATE,
    MEMBER
  }

  /** An actor that exists only to be found. Pekko answers for it, also on nodes without Troupe. */
  enum Mark {
    /** The node knows a store. */
    FOUNDED,
    /** The node's store was restored, or the node waits for a restore. */
    RESTORED
  }

  /** Takes the answers, on any thread. */
  interface Listener {
    /** Pekko has begun with its seed nodes, so that a new list replaces them. */
    void onClusterStarted();

    void onMembership(String address, long round, Membership membership);

    void onMark(String address, Mark mark, long tick, boolean isFound);

    void onIntroduction(String address);

    /**
     * The node at this address has quarantined this ActorSystem. It repeats that when it is asked.
     */
    void onQuarantinedBy(String address);
  }

  /** Gives an ActorSystem another access than its own remoting. */
  final class Replacement extends Setup {
    final Function<Listener, PekkoAccess> access;

    public Replacement(Function<Listener, PekkoAccess> access) {
      this.access = access;
    }
  }

  /** Returns this node's address, which is local if the node has no network. */
  Address address();

  boolean hasCluster();

  /** Returns whether this node has yet to join a Pekko Cluster, and still can. */
  boolean isOutside();

  /** Returns the members that are not on their way out; none if this node is outside. */
  List<String> members();

  /**
   * Joins the cluster of any of these nodes. The node forms one only if it is the first of them.
   */
  void join(List<String> addresses);

  /** Forms a cluster. */
  void form();

  void show(Mark mark);

  /** Sets whether this node answers that it is a candidate, as long as it is outside. */
  void showCandidate(boolean isCandidate);

  void askForMembership(String address, long round);

  void askForMark(String address, Mark mark, long tick);

  /** Tells a node the addresses of others. */
  void introduce(String address, List<String> others);
}
