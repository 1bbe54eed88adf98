package io.troupe.sharding.internal.plugins.query;

import io.troupe.actors.spi.BackgroundWork;
import io.troupe.actors.spi.Pace;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Reads the pages of one query from one shard, one at a time. A caller may wait for the first page,
 * or for what is new at the end of the log. A page that follows a full page is background work.
 */
final class PacedPages {
  private final Pace pace;
  private boolean wasFull;

  PacedPages(Shard shard) {
    this.pace = shard.pace();
  }

  CompletionStage<Page> read(Supplier<CompletionStage<Page>> next) {
    return (wasFull ? pace.run(BackgroundWork.QUERIES, next) : next.get())
        .thenApply(
            page -> {
              wasFull = !page.getIsEnd();
              return page;
            });
  }
}
