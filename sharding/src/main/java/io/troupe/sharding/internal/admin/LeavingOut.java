package io.troupe.sharding.internal.admin;

import io.troupe.actors.spi.Stages;
import io.troupe.persistence.Printable;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.internal.base.ViewLimits;
import io.troupe.sharding.internal.entity.views.ViewReads;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.node.plugins.journal.Names;
import io.troupe.sharding.internal.node.plugins.journal.Results;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.views.KeptView;
import io.troupe.sharding.internal.proto.views.KeptViews;
import io.troupe.sharding.internal.proto.views.KeyedValue;
import io.troupe.sharding.internal.proto.views.Listing;
import io.troupe.sharding.internal.proto.views.RebuildRows;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.client.Shards;
import java.util.Comparator;
import java.util.List;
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

  /** So many ids with one beginning are looked at in each shard. */
  private static final int MAX_ALIKE = 100;

  CompletionStage<AdminResult<Done>> run(Job job, Shards shards) {
    if (view.isEmpty() || type.isEmpty() || entityId.isEmpty()) {
      throw new Refusal(
          "name the view, the entity's type and its id, as `troupe views` shows them");
    }
    String persistenceId = Names.require("persistence id", type + "|" + entityId);
    Shard shard = shards.of(persistenceId);

    return marked(shard, entityId, 1)
        .thenCompose(marked ->
            marked.stream().anyMatch(it -> it.getKey().toStringUtf8().equals(entityId))
                ? leaveOut(job, shard, persistenceId)
                : findShortened(shards, persistenceId)
                    .thenCompose(whole -> leaveOut(job, shards.of(whole), whole)));
  }

  private CompletionStage<List<KeyedValue>> marked(Shard shard, String from, int limit) {
    return ViewReads.keptBy(shard)
        .thenCompose(
            kept -> ViewReads.marked(shard, find(kept), ByteString.copyFromUtf8(from), limit))
        .thenApply(Listing::getRowsList);
  }

  /**
   * Returns a very long persistence id, first one that keeps the view closed, by the beginning that
   * errors show. The beginning does not tell the shard. No such id can have rows, so any will do.
   */
  private CompletionStage<String> findShortened(Shards shards, String shown) {
    List<Shard> asked = entityId.endsWith(ViewLimits.ELLIPSIS) ? shards.all() : List.of();
    return Stages.all(asked.stream().map(shard -> marked(shard, beginning(), MAX_ALIKE)))
        .thenApply(marked ->
            marked.stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(KeyedValue::getIsLeftOut))
                .map(it -> type + "|" + it.getKey().toStringUtf8())
                .filter(id -> ViewLimits.shortened(id).equals(shown))
                .findFirst()
                .orElseThrow(() -> new Refusal(NOT_AWAITED)));
  }

  private String beginning() {
    return entityId.substring(0, entityId.length() - ViewLimits.ELLIPSIS.length());
  }

  private KeptView find(KeptViews kept) {
    return kept.getViewsList().stream()
        .filter(it -> !it.getIsDropped() && it.getName().equals(view) && it.getType().equals(type))
        .findAny()
        .orElseThrow(() ->
            new Refusal("no view with this name has this type: `troupe views` lists the views"));
  }

  private CompletionStage<AdminResult<Done>> leaveOut(Job job, Shard shard, String persistenceId) {
    RebuildRows.Builder rows =
        RebuildRows.newBuilder().setLastMark(Long.MAX_VALUE).setKeepsLeftOut(true);
    rows.addEntitiesBuilder()
        .setPersistenceId(persistenceId)
        .addViewsBuilder()
        .setView(view)
        .setIsLeftOut(true);
    job.beginChanges();
    return shard
        .write(Command.newBuilder().setRebuildRows(rows).build())
        .thenApply(Results::done)
        .thenApply(done -> {
          LOG.warn(
              "an operator has left an entity of type {} out of the view {}",
              Printable.of(type),
              view);
          return new AdminResult.Done<>(done);
        });
  }
}
