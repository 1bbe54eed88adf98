package io.troupe.sharding.internal.plugins.query;

import io.troupe.actors.spi.Stages;
import io.troupe.sharding.internal.plugins.query.BatchSource.Batch;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Gives what {@link CurrentOffsetReader} gives, and then all that comes, in the same order. It
 * reads only the shards that have something for it; the {@link ChangeFeed}s say how far the others
 * are. It holds at most one page of each shard. One read at a time.
 */
final class LiveOffsetReader {
  /** A shard, and the items that were read from it and wait for the other shards. */
  private record Input(ChangeFeed.Cursor cursor, Deque<Item> items) {
    private boolean needsRead() {
      return items.isEmpty() && cursor.isBehind();
    }
  }

  private final Subscription subscription;
  private final ReadByOffset which;
  private final List<Input> inputs;

  private LiveOffsetReader(Subscription subscription, ReadByOffset which) {
    this.subscription = subscription;
    this.which = which.toBuilder().setTo(Long.MAX_VALUE).build();
    this.inputs =
        subscription.cursors().stream().map(it -> new Input(it, new ArrayDeque<>())).toList();
  }

  static Source<Item, NotUsed> source(Subscription subscription, ReadByOffset which) {
    return BatchSource.of(
        new LiveOffsetReader(subscription, which),
        reader -> reader.next().thenApply(items -> new Batch<>(items, Optional.of(reader))));
  }

  /** Makes one step: gives items, or reads, or waits until one of these is possible. */
  private CompletionStage<List<Item>> next() {
    CompletionStage<Done> change = subscription.nextChange();
    List<Item> ready = takeReady();
    if (!ready.isEmpty()) {
      return CompletableFuture.completedStage(ready);
    }
    long needed =
        inputs.stream()
            .filter(input -> !input.items().isEmpty())
            .mapToLong(input -> input.items().getLast().getOffset())
            .max()
            .orElse(0);
    CompletionStage<?> step;
    if (needed > 0) {
      step = Stages.all(inputs.stream().map(input -> catchUp(input, needed)));
    } else if (inputs.stream().anyMatch(Input::needsRead)) {
      step = Stages.all(inputs.stream().filter(Input::needsRead).map(this::read));
    } else {
      step = change;
    }
    return step.thenApply(done -> List.of());
  }

  /** Brings a shard nearer to an offset. One whose items wait is beyond the first that waits. */
  private CompletionStage<Done> catchUp(Input input, long needed) {
    if (!input.items().isEmpty() || input.cursor().completeTo() >= needed) {
      return CompletableFuture.completedStage(Done.getInstance());
    }
    return input.cursor().isBehind() ? read(input) : input.cursor().awaitPassed(needed);
  }

  private CompletionStage<Done> read(Input input) {
    long after = input.cursor().completeTo();
    return input
        .cursor()
        .read(Query.newBuilder().setByOffset(which.toBuilder().setAfter(after)).build())
        .thenApply(
            page -> {
              input.items().addAll(page.getItemsList());
              return Done.getInstance();
            });
  }

  /** Returns the items before which no shard can have or get another. */
  private List<Item> takeReady() {
    long known = inputs.stream().mapToLong(it -> it.cursor().completeTo()).min().orElseThrow();
    List<Item> ready = new ArrayList<>();
    for (Input input : inputs) {
      while (!input.items().isEmpty() && input.items().getFirst().getOffset() <= known) {
        ready.add(input.items().removeFirst());
      }
    }
    ready.sort(Comparator.comparingLong(Item::getOffset));
    return ready;
  }
}
