package io.troupe.sharding.internal.operator;

import io.troupe.actors.spi.Feature;
import io.troupe.persistence.Printable;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.internal.admin.job.Job;
import io.troupe.sharding.internal.admin.job.Refusal;
import io.troupe.sharding.internal.entity.views.ViewReads;
import io.troupe.sharding.internal.plugins.journal.Names;
import io.troupe.sharding.internal.plugins.journal.Results;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.views.KeptView;
import io.troupe.sharding.internal.proto.views.KeptViews;
import io.troupe.sharding.internal.proto.views.KeyedValue;
import io.troupe.sharding.internal.proto.views.Listing;
import io.troupe.sharding.internal.proto.views.RebuildRows;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import troupe.shaded.protobuf.ByteString;

/** Lets a view be read without an entity whose rows cannot be made, for an operator. */
record LeavingOut(String view, String type, String entityId) {
  private static final Logger LOG = LoggerFactory.getLogger(LeavingOut.class);
  private static final String NOT_AWAITED =
      "the view does not wait for this entity: `troupe views` names an entity whose rows cannot be"
          + " made";

  CompletionStage<AdminResult<Done>> run(Job job, Shards shards) {
    if (view.isEmpty() || type.isEmpty() || entityId.isEmpty()) {
      throw new Refusal(
          "name the view, the entity's type and its id, as `troupe views` shows them");
    }
    String persistenceId = Names.require("persistence id", type + "|" + entityId);
    Shard shard = shards.of(persistenceId);
    if (!shard.supports(Feature.VIEWS_OF_ALL_IDS)) {
      throw new Refusal(Feature.VIEWS_OF_ALL_IDS.refusal("that needs"));
    }
    return marked(shard)
        .thenCompose(
            marked ->
                marked.stream().anyMatch(it -> it.getKey().toStringUtf8().equals(entityId))
                    ? leaveOut(job, shard, persistenceId)
                    : CompletableFuture.failedStage(new Refusal(NOT_AWAITED)));
  }

  private CompletionStage<List<KeyedValue>> marked(Shard shard) {
    return ViewReads.keptBy(shard)
        .thenCompose(
            kept -> ViewReads.marked(shard, find(kept), ByteString.copyFromUtf8(entityId), 1))
        .thenApply(Listing::getRowsList);
  }

  private KeptView find(KeptViews kept) {
    return kept.getViewsList().stream()
        .filter(it -> !it.getIsDropped() && it.getName().equals(view) && it.getType().equals(type))
        .findAny()
        .orElseThrow(
            () ->
                new Refusal(
                    "no view with this name has this type: `troupe views` lists the views"));
  }

  private CompletionStage<AdminResult<Done>> leaveOut(Job job, Shard shard, String persistenceId) {
    RebuildRows.Builder rows = RebuildRows.newBuilder().setLastMark(Long.MAX_VALUE);
    rows.addEntitiesBuilder()
        .setPersistenceId(persistenceId)
        .addViewsBuilder()
        .setView(view)
        .setIsLeftOut(true);
    job.beginChanges();
    return shard
        .write(Command.newBuilder().setRebuildRows(rows).build())
        .thenApply(Results::done)
        .thenApply(
            done -> {
              LOG.warn(
                  "an operator has left an entity of type {} out of the view {}",
                  Printable.of(type),
                  view);
              return new AdminResult.Done<>(done);
            });
  }
}
