package io.troupe.sharding.internal.migration.copy.from;

import io.troupe.sharding.internal.base.pekko.JournalClient;
import io.troupe.sharding.internal.migration.source.OtherPlugins;
import io.troupe.sharding.internal.node.job.Blocking;
import io.troupe.sharding.internal.node.job.Refusal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.apache.pekko.persistence.PersistentRepr;

/** The events of another journal, in the form in which this store is to keep them. */
public interface SourceEvents {
  /** Returns the highest sequence number, deleted or not; 0 for an id that has none. */
  long highest(String id);

  /** Passes on at most {@code max} events. Both bounds are inclusive. Blocks. */
  void replay(String id, long from, long to, long max, Consumer<PersistentRepr> each);

  /** Returns the events as a journal has stored them, before any adapter. */
  static SourceEvents stored(JournalClient journal) {
    return new SourceEvents() {
      // The plugin can be called only once its actor has started.
      private volatile boolean hasAnswered;

      @Override
      public long highest(String id) {
        long highest = Blocking.await(journal.highest(id));
        hasAnswered = true;
        return highest;
      }

      @Override
      public void replay(String id, long from, long to, long max, Consumer<PersistentRepr> each) {
        if (!hasAnswered) {
          highest(id);
        }
        LongAdder replayed = new LongAdder();
        Consumer<PersistentRepr> counted = each.andThen(_ -> replayed.increment());
        CompletableFuture<?> end =
            journal
                .replayStored(id, from, to, max, counted)
                .orElseThrow(() -> new Refusal("the journal is a proxy: name the journal itself"))
                .toCompletableFuture();
        awaitWhileGrowing(end, replayed);
      }
    };
  }

  /** A long history takes any time, so only silence is a failure. */
  private static void awaitWhileGrowing(CompletableFuture<?> end, LongAdder count) {
    for (long before = 0; ; before = count.sum()) {
      try {
        Blocking.await(end, OtherPlugins.TIMEOUT, "the journal does not answer");
        return;
      } catch (IllegalStateException failure) {
        if (end.isDone() || count.sum() == before) {
          throw failure;
        }
      }
    }
  }
}
