package io.troupe.sharding.internal.entity.hosting;

import io.troupe.sharding.internal.client.Shard;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadRemembered;
import io.troupe.sharding.internal.proto.store.Remember;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * The entities of one type that a shard remembers, see {@code remember-entities} of Cluster
 * Sharding. Changes are made in the order in which they are asked for. Belongs to one actor.
 */
final class RememberedEntities {
  /**
   * Some of the remembered entities.
   *
   * @param isEnd whether there are no more behind them
   */
  record Entities(List<String> ids, boolean isEnd) {}

  private final Shard shard;
  private final String type;
  private final long term;
  private CompletionStage<Done> last = CompletableFuture.completedStage(Done.getInstance());

  /** The entities that were forgotten during a recall, which may still name them. */
  private final Set<String> forgotten = new HashSet<>();

  private int recalls;

  /**
   * @param term in which this node leads the shard
   */
  RememberedEntities(Shard shard, String type, long term) {
    this.term = term;
    this.shard = shard;
    this.type = type;
  }

  /** Remembers entities; completes when the shard has stored that. */
  CompletionStage<Done> add(Collection<String> entityIds) {
    entityIds.forEach(forgotten::remove);
    return entityIds.isEmpty()
        ? CompletableFuture.completedStage(Done.getInstance())
        : change(entityIds, false);
  }

  CompletionStage<Done> forget(String entityId) {
    if (recalls > 0) {
      forgotten.add(entityId);
    }
    return change(List.of(entityId), true);
  }

  /** Begins to look for entities that must start. Their last part goes to {@link #recalled}. */
  void beginRecall() {
    recalls++;
  }

  /** Returns those of the entities found that were not forgotten since their recall began. */
  List<String> recalled(Entities found) {
    List<String> ids = found.ids().stream().filter(id -> !forgotten.contains(id)).toList();
    recalls -= found.isEnd() ? 1 : 0;
    if (recalls == 0) {
      forgotten.clear();
    }
    return ids;
  }

  private CompletionStage<Done> change(Collection<String> entityIds, boolean isForgotten) {
    Command change =
        Command.newBuilder()
            .setRemember(
                Remember.newBuilder()
                    .setType(type)
                    .setTerm(shard.isAtLevel2() ? term : 0)
                    .addAllEntityIds(entityIds)
                    .setForget(isForgotten))
            .build();
    last =
        last.handle((done, failure) -> Done.getInstance())
            .thenCompose(done -> shard.write(change))
            .thenApply(reply -> Done.getInstance());
    return last;
  }

  /** Returns the first entities, once the shard lets no earlier leader forget any. */
  CompletionStage<Entities> readFirst() {
    return shard.isAtLevel2() ? change(List.of(), false).thenCompose(done -> read("")) : read("");
  }

  /** Returns the entities behind {@code after}, as many as fit into a message. */
  CompletionStage<Entities> read(String after) {
    ReadRemembered wanted = ReadRemembered.newBuilder().setType(type).setAfter(after).build();
    return shard
        .read(Query.newBuilder().setRemembered(wanted).build())
        .thenApply(RememberedEntities::entities);
  }

  private static Entities entities(Page page) {
    return new Entities(
        page.getItemsList().stream().map(Item::getPersistenceId).toList(), page.getIsEnd());
  }
}
