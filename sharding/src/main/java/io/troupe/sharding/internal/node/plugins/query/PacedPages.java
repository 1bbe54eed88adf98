package io.troupe.sharding.internal.node.plugins.query;

import io.troupe.actors.spi.BackgroundWork;
import io.troupe.actors.spi.Pace;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Reads the pages of one query from one shard, one at a time. A caller may wait for the first page,
 * or for what is new at the end of the log. A page that follows a full page is background work.
 *
 * <p>Callers may write more than a query can read in its turns. So a query by offset that has
 * reached what was written after it began waits for turns only while it gains on the writers.
 */
final class PacedPages {
  /** A query gains enough if its offset moves so many times as fast as the shard's. */
  private static final int CATCH_UP_FACTOR = 2;

  private final Pace pace;
  private boolean needsTurn;

  // The offsets that the shard had passed at the first page, and at the last.
  private long firstPassed = Long.MAX_VALUE;
  private long lastPassed;

  /** Up to this offset, pages need no turn. */
  private long dueTo;

  PacedPages(Shard shard) {
    this.pace = shard.pace();
  }

  CompletionStage<Page> read(Supplier<CompletionStage<Page>> next) {
    return (needsTurn ? pace.run(BackgroundWork.QUERIES, next) : next.get()).thenApply(this::note);
  }

  private Page note(Page page) {
    firstPassed = Math.min(firstPassed, page.getPassed());
    if (page.getIsEnd() || page.getCompleteTo() <= firstPassed) {
      dueTo = page.getCompleteTo();
    } else {
      dueTo += CATCH_UP_FACTOR * (page.getPassed() - lastPassed);
    }
    lastPassed = page.getPassed();
    needsTurn = !page.getIsEnd() && page.getCompleteTo() >= dueTo;
    return page;
  }
}
