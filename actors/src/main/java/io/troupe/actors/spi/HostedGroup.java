package io.troupe.actors.spi;

import io.troupe.actors.Group;
import io.troupe.actors.LeaderConfirmation;
import io.troupe.actors.LeaderUser;
import io.troupe.actors.Outcome;
import io.troupe.protocols.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A group of a {@link ReplicaHost}, with the calls for code that runs only where the leader is.
 * Implemented by Troupe only: later releases add methods. Thread-safe.
 */
public interface HostedGroup<C, Q, R> extends Group<C, Q, R> {
  /**
   * Writes as {@link #write(Object)} does, without a future.
   *
   * @param done is called once, on this thread or one of consensus, so it must be short and must
   *     not block
   */
  void write(C command, Consumer<Outcome<R>> done);

  /**
   * Reads as {@link #readLocal} does. But a replica that lacks committed entries, reads a snapshot,
   * or has much left to apply, asks the leader.
   */
  CompletionStage<Outcome<R>> readLocalUnlessBehind(Q query);

  /**
   * Asks a quorum whether this node leads in {@code term}. If it does, nobody led a later term at
   * the time of this call. Code that relies on {@link LeaderConfirmation#aloneUntilNanos} must
   * register with {@link #beforeHandOver}.
   */
  CompletionStage<LeaderConfirmation> confirmLeader(long term);

  /**
   * Confirms the leader for messages that have each brought the {@link ReplicaHost#supportFor
   * support} of their node. If this node leads, nobody led a later term when any of these messages
   * was sent. No other node is asked if each of those nodes is a quorum with this one; otherwise,
   * and for an empty map, as {@link #confirmLeader(long)}.
   */
  CompletionStage<LeaderConfirmation> confirmLeader(long term, Map<NodeId, Long> brought);

  /**
   * Returns until when this node is the only leader, if it leads in {@code term}. While a majority
   * supports it, no other node is asked and a group at rest stays so. Otherwise, and for the code
   * that relies on the answer, as {@link #confirmLeader(long)}.
   */
  CompletionStage<LeaderConfirmation> claimLease(long term);

  /**
   * Returns for each other member how many committed entries it has not acknowledged; none unless
   * this node leads. Asks no other node, and does not wake a group at rest.
   */
  CompletionStage<Map<NodeId, Long>> lag();

  /**
   * Says whether somebody waits for what this node's replica applies, as a live query does. A
   * watched follower gets frames and hears of commits at once. Others may be 100 ms late, and hear
   * of a lone commit only with the next heartbeat.
   */
  void setWatched(boolean isWatched);

  /**
   * Lets {@code user} finish before this node transfers leadership. Afterwards watchers hear who
   * leads, which is still this node if the other one did not take over.
   */
  void beforeHandOver(LeaderUser user);

  /**
   * Asks this node's replica, if it leads, to transfer leadership to {@code target}. Nothing
   * changes unless that node answers and has the whole log, so call it repeatedly. An offer to this
   * node itself has it stand at once if the group is new, and changes nothing otherwise.
   */
  void offerLeadership(NodeId target);

  /**
   * Sends the next requests to {@code node}, which serves them or names the leader. Does nothing if
   * this node knows the leader. A group may have moved away from all members that this node knows.
   */
  default void askForLeaderAt(NodeId node) {}

  /**
   * Names the nodes that should follow this one in a leadership transfer without a target, as at a
   * shutdown. If none of them is a voter with nearly the whole log, any voter follows.
   *
   * @param successors is called on a thread of consensus, so it must be short and must not block
   */
  void preferSuccessors(Supplier<List<NodeId>> successors);

  /**
   * Returns the facts of this node's replica; empty if none runs, or the group was destroyed. A
   * replica answers only when it has read its log. Does not wake a group that is at rest.
   */
  CompletionStage<Optional<ReplicaReport>> report();

  /**
   * Returns the last {@link #report} if it is still true, as the replica has done nothing since.
   * Sends no message, and so does not show that the replica would answer. Empty while a report is
   * awaited.
   */
  Optional<ReplicaReport> unchangedReport();

  /**
   * Has this node's replica drop its log up to {@code index}, and the snapshots before it. Call it
   * until the answer is true: then the journal has deleted those entries. Fails without a replica.
   */
  CompletionStage<Boolean> dropLogUpTo(long index);
}
