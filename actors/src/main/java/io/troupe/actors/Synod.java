package io.troupe.actors;

import io.troupe.protocols.GroupId;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * A handle on one decision: many may propose, one value is chosen, and it stays so (Lamport, "Paxos
 * Made Simple", 2001). There is no leader: each node has a proposer of its own, and proposers that
 * compete back off at random. The members named in the configuration are the acceptors; other nodes
 * may propose and learn as well.
 *
 * <p>Thread-safe. Every proposal gets exactly one {@link Decision}, at the latest two seconds after
 * {@code troupe.paxos.request-timeout}; at most {@code troupe.paxos.max-pending-requests} wait on
 * one node.
 *
 * @param <V> the values
 */
public interface Synod<V> {
  GroupId id();

  /**
   * Proposes {@code value}, and returns the value that is chosen, which may be that of an earlier
   * proposal. Completed on an internal thread: use the {@code *Async} methods for anything that
   * takes long.
   */
  CompletionStage<Decision<V>> propose(V value);

  /** Proposes in the same way, and sends the adapted decision to {@code replyTo}. */
  <T> void propose(V value, ActorRef<T> replyTo, Function<? super Decision<V>, ? extends T> adapt);

  /**
   * Completes with the chosen value when this node learns it. It never completes if nobody
   * proposes, or no quorum answers.
   */
  CompletionStage<V> learned();

  /**
   * Completes, exceptionally, when the proposer, acceptor or learner stops on this node because of
   * an error.
   */
  CompletionStage<Void> failure();
}
