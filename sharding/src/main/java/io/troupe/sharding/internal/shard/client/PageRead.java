package io.troupe.sharding.internal.shard.client;

import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.records.PageBuilder;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import troupe.shaded.protobuf.ByteString;

/** Reads one page from a shard. If its item comes in pieces, this asks for the rest of them. */
public final class PageRead {
  /** An item that is replaced so often while it is read cannot be read. */
  private static final int MAX_ATTEMPTS = 100;

  private final Query query;
  private final Function<Query, CompletionStage<Reply>> reader;
  private final ConcurrencyLimit largeReads;

  /**
   * @param largeReads bounds the items that this node reads in pieces at a time
   */
  public PageRead(
      Query query, Function<Query, CompletionStage<Reply>> reader, ConcurrencyLimit largeReads) {
    this.query = query;
    this.reader = reader;
    this.largeReads = largeReads;
  }

  /** Fails with {@link JournalException.NotContiguous} if the shard refuses the query. */
  public CompletionStage<Page> whole() {
    return read(query)
        .thenCompose(first ->
            isWhole(first)
                ? CompletableFuture.completedStage(first)
                : largeReads.take(() -> rest(first, 1)));
  }

  private CompletionStage<Page> read(Query next) {
    return reader
        .apply(next)
        .thenApply(reply -> {
          if (reply.hasRefused()) {
            throw new JournalException.NotContiguous(reply.getRefused().getMessage());
          }
          return reply.getPage();
        });
  }

  private static boolean isWhole(Page page) {
    return page.getItemsCount() == 0
        || page.getItems(0).getBytes().size() >= page.getItems(0).getTotalBytes();
  }

  /** Only the item's bytes are taken from later pages: the first says what there was besides. */
  private CompletionStage<Page> rest(Page begun, int attempt) {
    if (isWhole(begun)) {
      return CompletableFuture.completedStage(begun);
    }
    Item item = begun.getItems(0);
    Item continued = PageBuilder.asContinued(item);
    return read(query.toBuilder().setSkip(item.getBytes().size()).setContinued(continued).build())
        .thenCompose(next -> {
          if (next.getItemsCount() == 0 || !isSame(continued, next.getItems(0))) {
            return again(attempt + 1);
          }
          ByteString more = item.getBytes().concat(next.getItems(0).getBytes());
          return rest(
              begun.toBuilder().setItems(0, item.toBuilder().setBytes(more)).build(), attempt);
        });
  }

  private static boolean isSame(Item one, Item other) {
    return one.getNumber() == other.getNumber()
        && one.getOffset() == other.getOffset()
        && one.getTotalBytes() == other.getTotalBytes()
        && one.getChecksum() == other.getChecksum();
  }

  private CompletionStage<Page> again(int attempt) {
    if (attempt > MAX_ATTEMPTS) {
      throw new JournalException.Unavailable(
          "a large snapshot or state was replaced " + MAX_ATTEMPTS + " times while it was read");
    }
    return read(query).thenCompose(first -> rest(first, attempt));
  }
}
