package io.troupe.app.http;

import io.troupe.actors.Troupe;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.ring.Placement;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** {@code /shards}: which nodes hold them, and which shall. */
final class ShardResource {
  private final Troupe troupe;
  private final StoreNode store;

  ShardResource(Troupe troupe, StoreNode store) {
    this.troupe = troupe;
    this.store = store;
  }

  /** 200 once the cluster is founded. */
  CompletionStage<HttpResponse> status() {
    return store
        .shards()
        .thenApply(
            shards ->
                Json.ok(
                    ShardsView.of(
                        store.placement().orElseThrow(),
                        shards.all(),
                        troupe,
                        store.health().orElseThrow())));
  }

  /** Has a node give up its shards. 200 when that is decided, 409 if refused, 504 if unknown. */
  CompletionStage<HttpResponse> drain(String node) {
    return answer(store.ring().thenCompose(ring -> ring.drain(new NodeId(node))));
  }

  /** Lets a node take shards again. 200 when that is decided, 409 if refused, 504 if unknown. */
  CompletionStage<HttpResponse> admit(String node) {
    return answer(store.ring().thenCompose(ring -> ring.admit(new NodeId(node))));
  }

  private CompletionStage<HttpResponse> answer(CompletionStage<Placement> change) {
    return change
        .thenCombine(
            store.shards(),
            (placement, shards) ->
                Json.ok(
                    ShardsView.of(placement, shards.all(), troupe, store.health().orElseThrow())))
        .exceptionally(failure -> Problem.notChanged("Nothing changed", failure));
  }
}
