package io.troupe.sharding.internal.entity.views;

import io.troupe.actors.spi.BackgroundWork;
import io.troupe.actors.spi.Pace;
import io.troupe.actors.spi.Stages;
import io.troupe.sharding.View;
import io.troupe.sharding.internal.base.RowLimits;
import io.troupe.sharding.internal.base.pekko.TrialRecovery;
import io.troupe.sharding.internal.node.plugins.ReadOnlyStores;
import io.troupe.sharding.internal.proto.views.KeyedValue;
import io.troupe.sharding.internal.proto.views.RowsOfEntity;
import io.troupe.sharding.internal.shard.client.ConcurrencyLimit;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import troupe.shaded.protobuf.ByteString;

/**
 * Makes the rows of entities for a build. It recovers a copy of each behavior that gets no command
 * and no signal, and so neither starts nor disturbs the entity. Thread-safe.
 *
 * @param behaviors makes the behavior of an entity id
 * @param limit shared by all types of a node
 */
record RecoveredRows(
    ActorSystem<?> system,
    TypeViews views,
    Function<String, Behavior<?>> behaviors,
    ReadOnlyStores stores,
    ConcurrencyLimit limit,
    Pace pace,
    Executor usersCode) {

  /**
   * Returns a marked entity's rows in all views of its type. A failure is part of the result. An id
   * that is too long is left out.
   */
  CompletionStage<RowsOfEntity> of(KeyedValue marked, Shard shard) {
    String entityId = marked.getKey().toStringUtf8();
    String id = views.type() + "|" + entityId;
    RowsOfEntity.Builder entity = RowsOfEntity.newBuilder().setPersistenceId(id);
    if (ByteString.copyFromUtf8(id).size() > RowLimits.MAX_NAME_BYTES) {
      views.names().forEach(name -> entity.addViewsBuilder().setView(name).setIsLeftOut(true));
      return CompletableFuture.completedStage(entity.build());
    }
    return limit
        .take(() ->
            pace.runSmall(
                BackgroundWork.VIEWS,
                () ->
                    TrialRecovery.run(
                        system, id, () -> behaviors.apply(entityId), storesFor(marked))))
        .handleAsync(
            (recovered, failure) -> {
              for (View<?> view : views.views()) {
                entity.addViews(
                    failure == null
                        ? views.withDigest(views.rowsOrFailure(view, recovered.state()), shard)
                        : TypeViews.failure(view, Stages.causeOf(failure)));
              }
              return entity.build();
            },
            usersCode);
  }

  /** A later snapshot marks its entity again, so that these rows do not count. */
  private ReadOnlyStores storesFor(KeyedValue marked) {
    ReadOnlyStores own = marked.getHasNoSnapshot() ? stores.withoutSnapshot() : stores;
    return marked.getIsCut() ? own.acceptingCut(marked.getIsCutRestored()) : own;
  }
}
