package io.troupe.management.internal.routes;

import io.troupe.actors.Troupe;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.management.spi.Json;
import io.troupe.management.spi.Problem;
import io.troupe.protocols.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpResponse;

/** Settles an old copy of a disk that has voted, on a node that has groups and no store. */
final class OldCopyDecisions {
  private final ActorSystem<?> system;

  OldCopyDecisions(ActorSystem<?> system) {
    this.system = system;
  }

  /** A voter that is away could not set its replicas aside any more when it returns. */
  CompletionStage<HttpResponse> admit(NodeId copy) {
    ReplicaHost host = ReplicaHost.get(system);
    List<CompletableFuture<List<NodeId>>> voters =
        Troupe.get(system).groups().stream()
            .map(group -> group.status().thenApply(status -> status.members().voters()))
            .map(CompletionStage::toCompletableFuture)
            .toList();
    return CompletableFuture.allOf(voters.toArray(CompletableFuture<?>[]::new))
        .handle((_, stopped) -> {
          if (stopped != null || host.oldCopies().hasSetAsideReplicas()) {
            return Optional.of("not all groups of this node run: ask the node with the stale disk");
          }
          List<NodeId> away =
              voters.stream()
                  .flatMap(ofGroup -> ofGroup.join().stream())
                  .distinct()
                  .filter(voter -> !host.isReachable(voter))
                  .toList();
          if (!away.isEmpty()) {
            return Optional.of(
                "the nodes %s are away, and may hold writes that the stale disk lacks: start them"
                    .formatted(away));
          }
          return host.oldCopies().accept(copy)
              ? Optional.<String>empty()
              : Optional.of(
                  "this node knows of no stale disk with which node " + copy + " has voted");
        })
        .thenCompose(OldCopyDecisions::answer);
  }

  CompletionStage<HttpResponse> reject() {
    ReplicaHost host = ReplicaHost.get(system);
    return host.oldCopies().reject(host::isReachable).thenCompose(OldCopyDecisions::answer);
  }

  private static CompletionStage<HttpResponse> answer(Optional<String> refusal) {
    return refusal
        .map(why -> new Problem(409, "Nothing changed", why).toStage())
        .orElseGet(() -> CompletableFuture.completedStage(Json.ok(Map.of())));
  }
}
