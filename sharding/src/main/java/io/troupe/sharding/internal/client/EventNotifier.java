package io.troupe.sharding.internal.client;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.Done;

/**
 * Tells live queries of this node that a replica here has new events, so that they need not look
 * for them all the time. Thread-safe.
 */
public final class EventNotifier {
  /** One for each live query, at most. */
  private final Set<CompletableFuture<Done>> waiting = ConcurrentHashMap.newKeySet();

  /**
   * Returns what completes at the next news after this call, or after {@code most}. Who calls this,
   * then reads, and waits if there was nothing, misses nothing that comes to this node. Who does
   * not wait completes it.
   */
  @SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
  public CompletableFuture<Done> next(Duration most) {
    CompletableFuture<Done> next = new CompletableFuture<>();
    waiting.add(next);
    CompletionStage<Done> ended =
        next.completeOnTimeout(Done.getInstance(), most.toMillis(), TimeUnit.MILLISECONDS);
    ended.thenRun(() -> waiting.remove(next));
    return next;
  }

  public void tell() {
    if (!waiting.isEmpty()) {
      List.copyOf(waiting).forEach(next -> next.complete(Done.getInstance()));
    }
  }
}
