package io.troupe.actors;

import static java.util.Objects.requireNonNull;

import io.troupe.protocols.GroupId;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * A handle on replicated registers, one for each key, without a log and without a leader (Rystsov,
 * "CASPaxos", 2018): every node proposes by itself, and every request is linearizable, reads
 * included. Keys are independent of each other. The members named in the configuration hold the
 * values; other nodes may use them as well.
 *
 * <p>It is best where a key is mostly changed from one node: that takes one round trip to a quorum
 * and one write to its journals. Nodes that change one key at the same time conflict, back off for
 * a random time, and try again.
 *
 * <p>Thread-safe. Every request gets exactly one {@link RegisterOutcome}, at the latest some time
 * after {@code troupe.paxos.request-timeout}; at most {@code troupe.paxos.max-pending-requests}
 * wait on one node, beyond which the outcome is {@code Rejected(OVERLOADED)} at once. Requests for
 * one key that wait on one node are carried out one after another.
 *
 * <p>A key has 1 to 512 characters; with another, or with half a surrogate pair in it, methods
 * throw {@link IllegalArgumentException}.
 *
 * @param <S> the values
 */
public interface ReplicatedRegister<S> {
  GroupId id();

  /**
   * Replaces the value of {@code key} by the result of {@code f}; empty stands for no value. {@code
   * f} runs on this node, on an internal thread, and may run several times; at most one result
   * takes effect. So it must be pure, quick, and not block. If it throws, the request is {@code
   * Rejected(FAILED)}, unless an earlier attempt may have taken effect.
   *
   * <p>Completed on an internal thread: use the {@code *Async} methods for anything that takes
   * long.
   */
  CompletionStage<RegisterOutcome<S>> change(String key, UnaryOperator<Optional<S>> f);

  /** Changes the value in the same way, and sends the adapted outcome to {@code replyTo}. */
  <T> void change(
      String key,
      UnaryOperator<Optional<S>> f,
      ActorRef<T> replyTo,
      Function<? super RegisterOutcome<S>, ? extends T> adapt);

  /** Reads the value of {@code key}. In the outcome, the values before and after are equal. */
  default CompletionStage<RegisterOutcome<S>> read(String key) {
    return change(key, before -> before);
  }

  /** Sets the value of {@code key}, whatever it was. */
  default CompletionStage<RegisterOutcome<S>> write(String key, S value) {
    requireNonNull(value, "value");
    return change(key, before -> Optional.of(value));
  }

  /**
   * Sets the value to {@code update} if it equals {@code expected}; the outcome's value before
   * tells whether it did. Values are compared by {@code equals}; empty stands for no value.
   */
  default CompletionStage<RegisterOutcome<S>> compareAndSet(
      String key, Optional<S> expected, Optional<S> update) {
    requireNonNull(expected, "expected");
    requireNonNull(update, "update");
    return change(key, before -> before.equals(expected) ? update : before);
  }

  /**
   * Removes the value of {@code key}. The key takes up space until every member has been reached
   * and has dropped it, which happens in the background.
   */
  default CompletionStage<RegisterOutcome<S>> delete(String key) {
    return change(key, before -> Optional.empty());
  }

  /**
   * Completes, exceptionally, when the proposer or the acceptor stops on this node because of an
   * error.
   */
  CompletionStage<Void> failure();
}
