package io.troupe.management.internal.dashboard;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.BoundedSourceQueue;
import org.apache.pekko.stream.QueueOfferResult;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * The open streams of events. Their number is bounded, and so is what waits for each: one that does
 * not keep up is ended, and delays no other. Thread-safe.
 */
final class Viewers {
  static final int MAX_VIEWERS = 32;
  static final int MAX_WAITING_MESSAGES = 16;

  private final Set<BoundedSourceQueue<ByteString>> queues = ConcurrentHashMap.newKeySet();

  private boolean hasEnded;

  boolean isEmpty() {
    return queues.isEmpty();
  }

  boolean isFull() {
    return queues.size() >= MAX_VIEWERS;
  }

  /**
   * Returns a stream that counts from when it is run, as the body of a response may never be. If
   * there is no room then, it ends at once.
   *
   * @param first returns the first message; nothing is published between that and the joining
   */
  Source<ByteString, NotUsed> stream(Supplier<ByteString> first) {
    return Source.<ByteString>queue(MAX_WAITING_MESSAGES)
        .watchTermination((queue, ended) -> join(queue, first, ended));
  }

  private synchronized NotUsed join(
      BoundedSourceQueue<ByteString> queue,
      Supplier<ByteString> first,
      CompletionStage<Done> ended) {
    if (hasEnded || isFull()) {
      queue.complete();
    } else {
      queue.offer(first.get());
      queues.add(queue);
      ended.whenCompleteAsync((done, failure) -> queues.remove(queue), Runnable::run);
    }
    return NotUsed.getInstance();
  }

  synchronized void publish(ByteString message) {
    for (BoundedSourceQueue<ByteString> queue : List.copyOf(queues)) {
      if (queue.offer(message).equals(QueueOfferResult.dropped()) && queues.remove(queue)) {
        queue.fail(new IOException("a viewer of the dashboard reads too slowly, and is dropped"));
      }
    }
  }

  /** Ends all streams when they have sent what waits, and later ones at once. */
  synchronized void endAll() {
    hasEnded = true;
    queues.forEach(BoundedSourceQueue::complete);
    queues.clear();
  }
}
