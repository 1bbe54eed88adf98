package io.troupe.actors.internal.common;

import io.troupe.actors.Outcome.Reason;
import io.troupe.persistence.internal.tracing.Trace;
import io.troupe.protocols.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;

/**
 * Those on this node who call one group, synod or name of registers. Each request is admitted or
 * refused on the caller's thread, before it reaches any mailbox, goes to the actor that handles it,
 * and is answered once, also when the ActorSystem ends. Thread-safe.
 *
 * @param <T> what the actor takes
 * @param <O> what callers are answered with
 */
public final class Callers<T extends Awaited, O> {
  /** The heap that a request takes beyond its command. */
  static final int REQUEST_BYTES = 256;

  /** Makes the outcomes that do not come from the actor. */
  public interface Outcomes<O> {
    /** The request was not carried out, and will not be. */
    O rejected(Reason reason, String message);

    /** Nobody here can tell whether the request was carried out. */
    O unknown(String message);
  }

  /**
   * The most that the callers of one node may have waiting at once.
   *
   * @param maxRequests requests
   * @param maxBytes encoded commands or values, in bytes
   * @param maxRequestBytes the largest command or value, encoded
   * @param maxRequestKey the configuration key of {@code maxRequestBytes}
   * @param timeoutNanos how long a request may wait for its outcome
   */
  public record Bounds(
      int maxRequests,
      long maxBytes,
      int maxRequestBytes,
      String maxRequestKey,
      long timeoutNanos) {}

  /** A request waits so much longer than its time for an actor that does not answer. */
  private static final long GRACE_NANOS = 1_000_000_000;

  private final String id;
  private final Bounds bounds;
  private final Outcomes<O> outcomes;
  private final LongSupplier nanoTime;
  private final WaitingCallers<O> waiting;
  private final CompletableFuture<Void> failure = new CompletableFuture<>();
  private final List<T> early = new ArrayList<>();
  private volatile @Nullable ActorRef<T> handler;
  private volatile boolean isStopped;

  /**
   * @param id for messages, as {@code group accounts}
   * @param budget of the whole node
   * @param nanoTime a monotonic clock
   */
  public Callers(
      String id, Bounds bounds, ByteBudget budget, Outcomes<O> outcomes, LongSupplier nanoTime) {
    this.id = id;
    this.bounds = bounds;
    this.waiting = new WaitingCallers<>(bounds, budget);
    this.outcomes = outcomes;
    this.nanoTime = nanoTime;
  }

  /**
   * Returns the caller of a request that takes {@code encoded} with it, or empty if the request is
   * refused: then {@code done} has been told.
   */
  public Optional<Caller<O>> admit(Bytes encoded, Consumer<O> done) {
    if (encoded.size() <= bounds.maxRequestBytes()) {
      return admit(encoded.size(), done);
    }
    return refused(
        done,
        Reason.TOO_LARGE,
        "the request takes %d bytes; %s is %d"
            .formatted(encoded.size(), bounds.maxRequestKey(), bounds.maxRequestBytes()));
  }

  /** The same for a request that takes {@code size} bytes while it waits. */
  public Optional<Caller<O>> admit(int size, Consumer<O> done) {
    Caller<O> caller = new Caller<>(this, size, nanoTime.getAsLong(), Trace.current().around(done));
    WaitingCallers.Admission admission = waiting.add(caller);
    if (admission == WaitingCallers.Admission.ADMITTED) {
      return Optional.of(caller);
    } else if (admission == WaitingCallers.Admission.BEYOND_BUDGET) {
      return refused(
          done,
          Reason.OVERLOADED,
          "the requests that wait on this node have used up their share of"
              + " troupe.budget.request-bytes");
    }
    return refused(
        done,
        Reason.OVERLOADED,
        "the limit of this node is %d requests or %d bytes at once"
            .formatted(bounds.maxRequests(), bounds.maxBytes()));
  }

  private Optional<Caller<O>> refused(Consumer<O> done, Reason reason, String message) {
    new Caller<>(this, 0, 0, done).tell(outcomes.rejected(reason, message));
    return Optional.empty();
  }

  /** Ends a caller's wait, and returns whether it is still to be told an outcome. */
  boolean leave(Caller<O> caller) {
    return waiting.remove(caller);
  }

  String id() {
    return id;
  }

  Outcomes<O> outcomes() {
    return outcomes;
  }

  /** Returns the number of requests that the actor has not answered. */
  public int requests() {
    return waiting.size();
  }

  /** Gives a message to the actor, when it has started, or gives it up if the actor is stopped. */
  public void tell(T message) {
    Trace.Scope shared = Trace.NONE.enter(); // the actor handles many callers' requests at once
    try {
      send(message);
    } finally {
      shared.close();
    }
  }

  private void send(T message) {
    ActorRef<T> running = handler;
    if (running != null) {
      running.tell(message);
    } else if (isStopped || !keepEarly(message)) {
      message.giveUp(id + " is stopped on this node");
    }
  }

  private boolean keepEarly(T message) {
    synchronized (early) {
      ActorRef<T> running = handler;
      if (running != null) {
        running.tell(message);
      } else if (!isStopped) {
        early.add(message);
      }
      return !isStopped;
    }
  }

  /** The actor that handles requests has started, for the first time or again. */
  public void started(ActorRef<T> actor) {
    synchronized (early) {
      early.forEach(actor::tell);
      early.clear();
      isStopped = false;
      handler = actor;
    }
  }

  /** The actor has stopped, and another one takes its place at once: messages wait for it. */
  public void replaced() {
    synchronized (early) {
      handler = null;
    }
  }

  /** The actor has stopped, and may start again. */
  public void stopped() {
    List<T> late;
    synchronized (early) {
      isStopped = true;
      handler = null;
      late = List.copyOf(early);
      early.clear();
    }
    late.forEach(this::tell);
  }

  /** An actor stops and will not start again in this process. */
  public void failed(String what, Throwable cause) {
    failure.completeExceptionally(new IllegalStateException(what, cause));
  }

  /**
   * Answers those who have waited too long for an actor that is held up, by a disk or by a state
   * machine. Their requests are still there, and take room until the actor has come to them.
   */
  public void answerLate() {
    if (waiting.size() == 0) {
      return;
    }
    long deadline = nanoTime.getAsLong() - bounds.timeoutNanos() - GRACE_NANOS;
    for (Caller<O> caller : waiting.takeLate(deadline)) {
      caller.tell(
          outcomes.unknown("there was no outcome in time; the request may still be carried out"));
    }
  }

  /**
   * No actor will answer any more.
   *
   * @param why as {@code the ActorSystem has ended}
   */
  public void end(String why) {
    stopped();
    waiting.all().forEach(caller -> caller.unknown(why));
  }

  /** Completes, exceptionally, at the first call of {@link #failed}. */
  public CompletionStage<Void> failure() {
    return failure.copy();
  }
}
