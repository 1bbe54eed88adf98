package io.troupe.app.http;

import io.troupe.protocols.NodeId;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ShardingAdmin;
import io.troupe.sharding.ring.Placement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** {@code /shards}: which nodes hold them, and which shall. */
final class ShardResource {
  private final ShardingAdmin admin;

  ShardResource(ShardingAdmin admin) {
    this.admin = admin;
  }

  /** 200 once the cluster is founded. */
  CompletionStage<HttpResponse> status() {
    return admin.status().thenApply(status -> Json.ok(ShardsView.of(status.placement(), status)));
  }

  /** Has a node give up its shards. 200 when that is decided, 409 if refused, 504 if unknown. */
  CompletionStage<HttpResponse> drain(String node) {
    return admin.drain(new NodeId(node)).thenCompose(this::answer);
  }

  /** Lets a node take shards again. 200 when that is decided, 409 if refused, 504 if unknown. */
  CompletionStage<HttpResponse> admit(String node) {
    return admin.admit(new NodeId(node)).thenCompose(this::answer);
  }

  private CompletionStage<HttpResponse> answer(AdminResult<Placement> result) {
    return result.match(
        done -> admin.status().thenApply(status -> Json.ok(ShardsView.of(done.value(), status))),
        refused ->
            CompletableFuture.completedStage(
                new Problem(409, "Nothing changed", refused.message()).toResponse()),
        unknown -> CompletableFuture.completedStage(Problem.changeUnknown(unknown.message())));
  }
}
