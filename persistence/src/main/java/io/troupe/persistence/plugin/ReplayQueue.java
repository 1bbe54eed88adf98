package io.troupe.persistence.plugin;

import io.troupe.persistence.internal.pekko.RecoveryMessages;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The messages of a replay that wait for their actor. Each is sent when the actor has taken the one
 * before, so a mailbox holds at most one. No mailbox can then reorder them, and if it drops one,
 * the replay never ends with success. The reader bounds the queue with {@link #whenRoom}.
 * Thread-safe.
 */
final class ReplayQueue {
  private final Consumer<Object> actor;
  private final Runnable onTaken;
  private final Queue<Object> waiting = new ArrayDeque<>();
  private boolean isOneUnderWay;
  private int sizeOfPage;
  private int roomAtSize;
  private @Nullable CompletableFuture<Boolean> room;

  /**
   * @param sender runs what sends the next message; it is called on the actor's thread
   */
  ReplayQueue(Consumer<Object> actor, Executor sender) {
    this.actor = actor;
    Runnable next = this::sendNext;
    this.onTaken = () -> sender.execute(next);
  }

  void add(Object message) {
    synchronized (this) {
      waiting.add(message);
      sizeOfPage++;
      if (isOneUnderWay) {
        return;
      }
      isOneUnderWay = true;
    }
    sendNext();
  }

  /** Ends a page. Completes when nothing of earlier pages waits, so at most two are ever here. */
  synchronized CompletionStage<Boolean> whenRoom() {
    roomAtSize = sizeOfPage;
    sizeOfPage = 0;
    if (waiting.size() <= roomAtSize) {
      return CompletableFuture.completedStage(true);
    }
    room = new CompletableFuture<>();
    return room;
  }

  /** Holds no lock while it sends, as a mailbox may block. */
  private void sendNext() {
    Object next;
    CompletableFuture<Boolean> made = null;
    synchronized (this) {
      next = waiting.poll();
      isOneUnderWay = next != null;
      if (waiting.size() <= roomAtSize) {
        made = room;
        room = null;
      }
    }
    if (next != null) {
      actor.accept(
          RecoveryMessages.isReplayedEvent(next) ? RecoveryMessages.watched(next, onTaken) : next);
    }
    if (made != null) {
      made.complete(true);
    }
  }
}
