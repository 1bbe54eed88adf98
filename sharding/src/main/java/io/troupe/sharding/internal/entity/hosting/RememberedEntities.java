package io.troupe.sharding.internal.entity.hosting;

import io.troupe.persistence.Printable;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadRemembered;
import io.troupe.sharding.internal.proto.store.Remember;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The entities of one type that a shard remembers, see {@code remember-entities} of Cluster
 * Sharding. Changes are made in the order in which they are asked for. Belongs to one actor.
 */
final class RememberedEntities {
  private static final Logger LOG = LoggerFactory.getLogger(RememberedEntities.class);

  /**
   * Some of the remembered entities.
   *
   * @param isEnd whether there are no more after them
   */
  record Ids(List<String> ids, boolean isEnd) {}

  private final Shard shard;
  private final String type;
  private final long term;
  private CompletionStage<Done> last = CompletableFuture.completedStage(Done.getInstance());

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
    return entityIds.isEmpty()
        ? CompletableFuture.completedStage(Done.getInstance())
        : change(entityIds, false);
  }

  /** Forgets an entity that was passivated. */
  void remove(String entityId) {
    change(List.of(entityId), true)
        .whenComplete((done, failure) -> {
          if (failure != null) {
            LOG.warn(
                "entity {} of type {} was passivated but is still remembered. It starts again"
                    + " when its shard gets another leader",
                Printable.of(entityId),
                Printable.of(type),
                failure);
          }
        });
  }

  private CompletionStage<Done> change(Collection<String> entityIds, boolean isForgotten) {
    Command change =
        Command.newBuilder()
            .setRemember(
                Remember.newBuilder()
                    .setType(type)
                    .setTerm(term)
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
  CompletionStage<Ids> readFirst() {
    return change(List.of(), false).thenCompose(_ -> readAfter(""));
  }

  /** Returns the entities after {@code after}, as many as fit into a message. */
  CompletionStage<Ids> readAfter(String after) {
    ReadRemembered wanted = ReadRemembered.newBuilder().setType(type).setAfter(after).build();
    return shard
        .read(Query.newBuilder().setRemembered(wanted).build())
        .thenApply(RememberedEntities::ids);
  }

  private static Ids ids(Page page) {
    return new Ids(
        page.getItemsList().stream().map(Item::getPersistenceId).toList(), page.getIsEnd());
  }
}
