package io.troupe.actors;

import io.troupe.protocols.GroupId;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.Members;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * A handle on a replicated group, the same on every node: requests go to the leader, wherever it
 * is. Thread-safe. Every request gets exactly one {@link Outcome}, at the latest two seconds after
 * {@code troupe.client.request-timeout}; at most {@code troupe.client.max-pending-commands}
 * requests and {@code troupe.client.max-pending-bytes} of commands wait on one node, beyond which
 * the outcome is {@code Rejected(OVERLOADED)} at once.
 *
 * <p>Requests that wait at the same time are concurrent, whoever made them: they may take effect in
 * any order. Where the order matters, make the next request when the previous one has its outcome.
 *
 * <p>The groups that {@link Troupe} starts support every method. Another implementation, such as a
 * fake in a test, may leave the default methods alone: {@link #read(Object, Duration)} then reads
 * linearizably, and the others fail with an {@link UnsupportedOperationException}.
 */
public interface Group<C, Q, R> {
  GroupId id();

  /**
   * Commits and applies {@code command}. The result completes on an internal thread: use the {@code
   * *Async} methods for anything that takes long.
   */
  CompletionStage<Outcome<R>> write(C command);

  /** Commits and applies {@code command}, and sends the adapted outcome to {@code replyTo}. */
  <T> void write(C command, ActorRef<T> replyTo, Function<? super Outcome<R>, ? extends T> adapt);

  /**
   * Reads linearizably: the reply reflects every write acknowledged before this call. A replica on
   * this node answers after it has asked the leader how new the state must be; if it is behind, the
   * leader answers.
   */
  CompletionStage<Outcome<R>> read(Q query);

  /**
   * Reads with bounded staleness: the reply reflects every write acknowledged more than {@code
   * maxAge} before this call. This node's replica answers at once if it knows that it is that
   * recent; otherwise this reads linearizably.
   */
  default CompletionStage<Outcome<R>> read(Q query, Duration maxAge) {
    return read(query);
  }

  /** Reads linearizably, and sends the adapted outcome to {@code replyTo}. */
  <T> void read(Q query, ActorRef<T> replyTo, Function<? super Outcome<R>, ? extends T> adapt);

  /**
   * Reads from this node's replica without asking other nodes. The reply may be stale, and comes
   * even when there is no leader. The outcome's index says how far the replica had applied. A
   * replica that {@linkplain GroupStatus#lacksState lacks its state} asks the leader instead.
   */
  CompletionStage<Outcome<R>> readLocal(Q query);

  /** Returns what this node's replica knows. Fails if the group has stopped. */
  CompletionStage<GroupStatus> status();

  /**
   * Tells {@code watcher} who leads now, as this node knows it, and then of every change, in order.
   * Called on internal threads: it must return at once.
   */
  default void watchLeader(Consumer<Leadership> watcher) {
    throw unsupported("watchLeader");
  }

  /**
   * Asks this node's replica, if it leads, to transfer leadership to {@code target} or, if that is
   * empty, to the most up-to-date voter.
   */
  void transferLeadership(Optional<NodeId> target);

  /**
   * Changes the voters of the group to {@code voters}. New ones get the state first, which may take
   * long; {@link #status} tells how far it is. Meanwhile the group works as before. The leader must
   * hear a majority of {@code voters}: if it does not, a change that adds voters waits, and one
   * that only removes voters is refused.
   *
   * <p>The result completes when the group is certain to carry the change out, whoever leads then,
   * unless {@code voters} are changed again before the new ones have caught up. It fails with
   * {@link MembersChangeException.Refused} if nothing is changed, and with {@link
   * MembersChangeException.Unknown} if this node cannot tell.
   */
  default CompletionStage<Members> changeMembers(Collection<NodeId> voters) {
    return CompletableFuture.failedFuture(unsupported("changeMembers"));
  }

  /**
   * Changes the voters as {@link #changeMembers(Collection)} does, but only if the leader has the
   * members {@code from}; otherwise it is refused. Use this to add or remove a member: this node
   * may not have heard of the last change, and a list made from its status would undo that change.
   *
   * <p>If both lists are the same, nothing is changed: the result confirms that the leader has
   * them.
   *
   * @param from the {@link Members#next} of the status from which {@code to} was made, in any order
   */
  default CompletionStage<Members> changeMembers(Collection<NodeId> from, Collection<NodeId> to) {
    return CompletableFuture.failedFuture(unsupported("changeMembers"));
  }

  /**
   * Sends the whole state to {@code lost}, a voter that now runs with an empty disk, and lets it
   * vote again when it has caught up. Refused unless the other voters are a majority that answers.
   * Completes and fails as {@link #changeMembers(Collection)} does.
   */
  default CompletionStage<Members> renewMember(NodeId lost) {
    return CompletableFuture.failedFuture(unsupported("renewMember"));
  }

  /**
   * Makes this node's replica the only member, with the log that it has, after a majority of the
   * members was lost for good. <b>Writes that only the others had are lost.</b> Refused while this
   * replica hears a leader; but if the others are only cut off, there are two groups of this name
   * afterwards, which ignore each other.
   *
   * <p>Ask the node whose replica has the last entry of the largest term. Add other members then;
   * those that had the group need a new data directory. Fails as {@link #changeMembers(Collection)}
   * does.
   */
  default CompletionStage<Members> goOnAlone() {
    return CompletableFuture.failedFuture(unsupported("goOnAlone"));
  }

  /**
   * Ends the group permanently and deletes its state on all members. The result completes when that
   * is certain. Unreachable members learn it when they are back, as long as a majority of the
   * others has the group started. Its name stays taken: a node that starts it again is told that it
   * was destroyed. Fails as {@link #changeMembers(Collection)} does.
   */
  default CompletionStage<Done> destroy() {
    return CompletableFuture.failedFuture(unsupported("destroy"));
  }

  /** Completes, exceptionally, when the group stops on this node because of an error. */
  CompletionStage<Void> failure();

  private UnsupportedOperationException unsupported(String method) {
    return new UnsupportedOperationException(
        getClass().getName() + " does not implement Group." + method);
  }
}
