package io.troupe.persistence.plugin;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.internal.pekko.Recipients;
import io.troupe.persistence.internal.pekko.RecoveryMessages;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.apache.pekko.annotation.InternalApi;
import org.jspecify.annotations.Nullable;

/**
 * Sends an actor the messages of one replay, for as long as the incarnation that has asked waits
 * for them; see {@link Recovery}. A persistent actor gets them at its own pace; see {@link
 * ReplayQueue}. Thread-safe.
 */
@InternalApi
public final class GuardedReplay {
  private final Recoveries recoveries;
  private final RecoveryMessages.Replay request;
  private final Recoveries.Replay begun;
  private final LongSupplier clock;

  /** After so long without an event, the actor may have given its recovery up. */
  private final long maxSilenceNanos;

  /** Null for a recipient that does not report which events it has taken. */
  private final @Nullable ReplayQueue queue;

  private volatile long lastSentNanos;

  /**
   * Begins a replay, and abandons any earlier one of the same actor. If the actor may have received
   * events of that one, this replay fails at once, and {@link #isAbandoned} is true.
   *
   * @param eventTimeout the journal's {@code recovery-event-timeout}
   * @param clock as {@link System#nanoTime}
   * @param executor sends to a mailbox that may block, in which an actor would wait for itself
   */
  public GuardedReplay(
      Recoveries recoveries,
      RecoveryMessages.Replay request,
      Duration eventTimeout,
      LongSupplier clock,
      Executor executor) {
    this.recoveries = recoveries;
    this.request = request;
    this.clock = clock;
    this.maxSilenceNanos = eventTimeout.toNanos() / 10 * 9;
    this.lastSentNanos = clock.getAsLong();
    this.begun = recoveries.beginReplay(request.actor(), request.persistenceId(), request.from());
    Executor sender = Recipients.mayBlockSenders(request.actor()) ? executor : Runnable::run;
    this.queue =
        Recipients.isPersistentActor(request.actor())
            ? new ReplayQueue(this::sendNow, sender)
            : null;
    if (begun.isMisled()) {
      fail("overlaps with an earlier one of the same actor");
    }
  }

  /** Returns the takeover that was made for the actor's snapshot, if any. */
  public Optional<Recovery.Takeover> takeover() {
    return Optional.ofNullable(begun.takeover());
  }

  /** Returns whether the replay has ended or nobody waits for it, so that nothing more is sent. */
  public boolean isAbandoned() {
    return begun.recovery().isAbandoned();
  }

  /** Sends an event, or the success or failure that ends the replay. */
  public void send(Object message) {
    if (queue == null) {
      sendNow(message);
    } else {
      queue.add(message);
    }
  }

  /**
   * Call this after each page of events. Completes, on any thread, when the next page may be read;
   * never, if the actor takes no more events.
   */
  public CompletionStage<?> whenRoom() {
    return queue == null ? CompletableFuture.completedStage(true) : queue.whenRoom();
  }

  private void sendNow(Object message) {
    if (!RecoveryMessages.isReplayFailure(message) && isLate()) {
      fail("waited for the journal for longer than recovery-event-timeout allows");
    } else if (RecoveryMessages.isReplayedEvent(message)) {
      begun.recovery().tell(message);
    } else {
      end(message);
    }
  }

  private boolean isLate() {
    long now = clock.getAsLong();
    boolean isLate = now - lastSentNanos > maxSilenceNanos;
    lastSentNanos = now;
    return isLate;
  }

  private void fail(String why) {
    end(
        RecoveryMessages.replayFailed(
            new JournalException.Unavailable(
                "the recovery of %s %s; the actor must start again"
                    .formatted(request.persistenceId(), why))));
  }

  private void end(Object last) {
    recoveries.endReplay(request.actor(), request.persistenceId(), begun.recovery(), last);
  }
}
