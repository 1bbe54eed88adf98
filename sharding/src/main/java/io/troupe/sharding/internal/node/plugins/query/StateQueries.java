package io.troupe.sharding.internal.node.plugins.query;

import io.troupe.actors.spi.BackgroundWork;
import io.troupe.actors.spi.Stages;
import io.troupe.persistence.plugin.Envelopes;
import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.node.plugins.journal.PayloadCodec;
import io.troupe.sharding.internal.node.plugins.journal.Plugins;
import io.troupe.sharding.internal.node.plugins.journal.StateStorage;
import io.troupe.sharding.internal.node.plugins.query.ShardQueries.Paging;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.IndexStates;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadStateIds;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.persistence.query.DeletedDurableState;
import org.apache.pekko.persistence.query.DurableStateChange;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.UpdatedDurableState;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;

/** The queries of durable states and their persistence ids. Thread-safe. */
public final class StateQueries {
  private static final Command INDEX_STATES =
      Command.newBuilder().setIndexStates(IndexStates.getDefaultInstance()).build();

  private final Plugins plugins;
  private final ShardQueries shards;
  private final PayloadCodec payloads;

  /** Completes when all states have offsets. It is begun again if it has failed. */
  private @Nullable CompletableFuture<Done> indexed;

  public StateQueries(ActorSystem system) {
    this.plugins = Plugins.get(system);
    this.shards =
        new ShardQueries(
            system,
            system.settings().config().getDuration("troupe.sharding.query.refresh-interval"));
    this.payloads = new PayloadCodec(system);
  }

  /** Returns the last change of each selected state, in the order of offsets. */
  public Source<DurableStateChange<Object>, NotUsed> changes(
      Selection which, Offset offset, boolean isLive) {
    long after = Envelopes.number(offset);
    return BatchSource.after(
            this::indexOlderStates, done -> shards.byOffset(which.ofStates(), after, isLive))
        .map(this::change);
  }

  private synchronized CompletionStage<Done> indexOlderStates() {
    if (indexed == null || indexed.isCompletedExceptionally()) {
      indexed =
          plugins
              .shards()
              .open()
              .thenCompose(all -> Stages.all(all.all().stream().map(StateQueries::index)))
              .thenApply(all -> Done.getInstance())
              .toCompletableFuture();
    }
    return indexed;
  }

  private static CompletionStage<Done> index(Shard shard) {
    CompletableFuture<Done> done = new CompletableFuture<>();
    // A caller may wait for the first step, which is the only one unless the store is old.
    indexAfter(shard.write(INDEX_STATES), shard, done);
    return done;
  }

  /** All steps complete the same future: a chain of them would overflow the stack. */
  private static void indexAfter(
      CompletionStage<Reply> step, Shard shard, CompletableFuture<Done> done) {
    step.whenComplete((reply, failure) -> {
      if (failure != null) {
        done.completeExceptionally(failure);
      } else if (reply.getDone().getNewest() > 0) {
        done.complete(Done.getInstance());
      } else {
        indexAfter(
            shard.pace().run(BackgroundWork.QUERIES, () -> shard.write(INDEX_STATES)), shard, done);
      }
    });
  }

  private DurableStateChange<Object> change(Item item) {
    String id = item.getPersistenceId();
    StateRecord state = StateStorage.parse(item);
    Offset offset = Offset.sequence(item.getOffset());
    if (!state.hasState()) {
      return new DeletedDurableState<>(id, state.getRevision(), offset, state.getTimestamp());
    }
    Object value =
        plugins.mayBlock(() ->
            UnreadableException.naming(
                "revision", item, () -> payloads.deserialize(state.getState())));
    return new UpdatedDurableState<>(id, state.getRevision(), value, offset, state.getTimestamp());
  }

  /** Returns the ids of the states that are not deleted. */
  public Source<String, NotUsed> pagedIds(Optional<String> afterId, long limit) {
    return shards.pagedIds(
        afterId,
        limit,
        (shard, after) ->
            ShardQueries.current(
                    shard,
                    new Paging(
                        idsAfter(after),
                        (query, page) ->
                            Optional.of(
                                idsAfter(ShardQueries.last(page).map(Item::getPersistenceId)))))
                .filter(
                    item -> item.getNumber() > 0 && !OwnStates.include(item.getPersistenceId())));
  }

  private static Query idsAfter(Optional<String> id) {
    String from = id.map(last -> last + '\0').orElse("");
    return Query.newBuilder().setStateIds(ReadStateIds.newBuilder().setFrom(from)).build();
  }
}
