package io.troupe.bench.size;

import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.events.TagReplay;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.Done;
import org.apache.pekko.projection.eventsourced.EventEnvelope;
import org.apache.pekko.projection.javadsl.Handler;

/** One node's share of a new projection, which has a worker for each tag. */
final class Replay {
  private static final long MAX_MINUTES = 30;

  private final TagReplay workers;
  private final int node;
  private final List<CompletableFuture<?>> running = new ArrayList<>();

  Replay(TagReplay workers, int node) {
    this.workers = workers;
    this.node = node;
  }

  void createTables() {
    workers.createTables();
  }

  void begin(int eventsEach) {
    for (int tag = node; tag < Dataset.TAGS; tag += ClusterSpec.NODES) {
      Counter counter = new Counter(eventsEach);
      running.add(workers.start(Dataset.tag(tag), counter, counter.ended));
    }
  }

  void awaitEnd() {
    running.forEach(worker -> worker.orTimeout(MAX_MINUTES, TimeUnit.MINUTES).join());
    running.clear();
  }

  /** Counts events, and fails if one of an entity is left out. An event may come again. */
  private static final class Counter extends Handler<EventEnvelope<Document>> {
    private final CompletableFuture<Done> ended = new CompletableFuture<>();
    private final Map<String, Long> last = new HashMap<>();
    private int eventsLeft;

    private Counter(int events) {
      this.eventsLeft = events;
    }

    @Override
    public CompletionStage<Done> process(EventEnvelope<Document> event) {
      long next = last.getOrDefault(event.persistenceId(), 0L) + 1;
      if (event.sequenceNr() > next) {
        ended.completeExceptionally(
            new IllegalStateException(
                "the replay lacks event " + next + " of " + event.persistenceId()));
      } else if (event.sequenceNr() == next) {
        last.put(event.persistenceId(), next);
        if (--eventsLeft == 0) {
          ended.complete(Done.getInstance());
        }
      }
      return CompletableFuture.completedFuture(Done.getInstance());
    }
  }
}
