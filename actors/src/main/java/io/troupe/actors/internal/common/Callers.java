package io.troupe.actors.internal.common;

import io.troupe.actors.Outcome.Reason;
import io.troupe.protocols.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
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
  private final ByteBudget budget;
  private final Outcomes<O> outcomes;
  private final LongSupplier nanoTime;
  private final AtomicInteger requests = new AtomicInteger();
  private final AtomicLong bytes = new AtomicLong();
  private final Set<Caller<O>> waiting = ConcurrentHashMap.newKeySet();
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
    this.budget = budget;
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
    String what = "the request takes %d bytes; %s is %d";
    return refused(
        done,
        Reason.TOO_LARGE,
        what.formatted(encoded.size(), bounds.maxRequestKey(), bounds.maxRequestBytes()));
  }

  /** The same for a request that takes {@code size} bytes while it waits. */
  public Optional<Caller<O>> admit(int size, Consumer<O> done) {
    int requestsNow = requests.incrementAndGet();
    long bytesNow = bytes.addAndGet(size);
    boolean isInBounds = requestsNow <= bounds.maxRequests() && bytesNow <= bounds.maxBytes();
    long heldBytes = bytesNow - size + (requestsNow - 1L) * REQUEST_BYTES;
    if (isInBounds && budget.take((long) size + REQUEST_BYTES, heldBytes)) {
      Caller<O> caller = new Caller<>(id, outcomes, size, nanoTime.getAsLong(), done, this::leave);
      waiting.add(caller);
      return Optional.of(caller);
    }
    makeRoom(size);
    if (isInBounds) {
      return refused(
          done,
          Reason.OVERLOADED,
          "the requests that wait on this node have used up their share of"
              + " troupe.budget.request-bytes");
    }
    String limit = "the limit of this node is %d requests or %d bytes at once";
    return refused(
        done, Reason.OVERLOADED, limit.formatted(bounds.maxRequests(), bounds.maxBytes()));
  }

  private Optional<Caller<O>> refused(Consumer<O> done, Reason reason, String message) {
    new Caller<>(id, outcomes, 0, 0, done, caller -> true).rejected(reason, message);
    return Optional.empty();
  }

  /** Returns whether the caller was still waiting. */
  private boolean leave(Caller<O> caller) {
    boolean waited = waiting.remove(caller);
    if (waited) {
      makeRoom(caller.sizeBytes());
      budget.giveBack((long) caller.sizeBytes() + REQUEST_BYTES);
    }
    return waited;
  }

  private void makeRoom(int size) {
    requests.decrementAndGet();
    bytes.addAndGet(-size);
  }

  /** Returns the number of requests that the actor has not answered. */
  public int requests() {
    return requests.get();
  }

  /** Gives a message to the actor, when it has started, or gives it up if the actor is stopped. */
  public void tell(T message) {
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
    if (waiting.isEmpty()) {
      return;
    }
    long deadline = nanoTime.getAsLong() - bounds.timeoutNanos() - GRACE_NANOS;
    for (Caller<O> caller : waiting) {
      if (caller.askedNanos() - deadline < 0) {
        caller.tell(
            () ->
                outcomes.unknown(
                    "there was no outcome in time; the request may still be carried out"));
      }
    }
  }

  /**
   * No actor will answer any more.
   *
   * @param why as {@code the ActorSystem has ended}
   */
  public void end(String why) {
    stopped();
    waiting.forEach(caller -> caller.unknown(why));
  }

  /** Completes, exceptionally, at the first call of {@link #failed}. */
  public CompletionStage<Void> failure() {
    return failure.copy();
  }
}
