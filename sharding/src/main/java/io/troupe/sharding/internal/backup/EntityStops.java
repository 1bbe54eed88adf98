package io.troupe.sharding.internal.backup;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.troupe.actors.spi.Feature;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Stages;
import io.troupe.persistence.JournalException;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.backup.cut.NodeRequests;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.proto.cut.ChangedIds;
import io.troupe.sharding.internal.proto.cut.CutMessage;
import io.troupe.sharding.internal.shard.client.HostTerm;
import io.troupe.sharding.internal.shard.client.Shards;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.ActorPath;
import org.apache.pekko.actor.ActorRef;

/**
 * Stops the entities that have recovered persistence ids which an import or a copy has changed. A
 * shard itself stops only the entity whose key is the id. Any other entity may run on any node that
 * holds a shard, so all of those are told. Thread-safe.
 */
public final class EntityStops {
  private static final int MAX_ATTEMPTS = 12;
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final ReplicaHost host;
  private final ShardAccess access;
  private final NodeRequests requests;
  private final Steps steps;

  /** Answers other nodes from now on. */
  EntityStops(ReplicaHost host, ShardAccess access, NodeRequests requests, Steps steps) {
    this.host = host;
    this.access = access;
    this.requests = requests;
    this.steps = steps;
    requests.serve(
        CutMessage.BodyCase.CHANGED,
        request -> {
          stopHere(request.getChanged().getPersistenceIdsList());
          return completedStage(CutMessage.newBuilder());
        });
  }

  /** Completes when no later message can reach an entity that has the old state of these ids. */
  public CompletionStage<?> stop(List<String> persistenceIds) {
    Shards shards = access.open().toCompletableFuture().getNow(null);
    stopHere(persistenceIds);
    // No entity runs before the store is open, as during a migration.
    if (shards == null || !host.compatibility().supports(Feature.STOPS_AFTER_IMPORTS)) {
      return completedStage(true);
    }
    List<ChangedIds> pieces = inPieces(persistenceIds);
    return Stages.all(
        shards.all().stream()
            .flatMap(shard -> shard.nodes().stream())
            .distinct()
            .filter(node -> !node.equals(requests.self()))
            .flatMap(node -> pieces.stream().map(ids -> tell(node, ids, shards, 1))));
  }

  private static List<ChangedIds> inPieces(List<String> persistenceIds) {
    List<ChangedIds.Builder> pieces = new ArrayList<>();
    long mostBytes = 0;
    for (String id : persistenceIds) {
      long bytes = 3L * id.length() + Integer.BYTES;
      if (pieces.isEmpty() || mostBytes + bytes > NodeRequests.PIECE_BYTES) {
        pieces.add(ChangedIds.newBuilder());
        mostBytes = 0;
      }
      pieces.getLast().addPersistenceIds(id);
      mostBytes += bytes;
    }
    return pieces.stream().map(ChangedIds.Builder::build).toList();
  }

  /** A node that leads no shard runs no entity, so its silence does no harm. */
  private CompletionStage<Boolean> tell(NodeId node, ChangedIds ids, Shards shards, int attempt) {
    return requests
        .ask(node, CutMessage.newBuilder().setChanged(ids))
        .thenApply(_ -> true)
        .exceptionallyCompose(_ -> {
          if (shards.all().stream().noneMatch(it -> it.leader().equals(Optional.of(node)))) {
            return completedStage(true);
          } else if (attempt == MAX_ATTEMPTS) {
            throw new JournalException.Unavailable(
                ("node %s does not answer, and its entities may have missed what was just"
                        + " written: restart that node, and repeat the job")
                    .formatted(node.value()));
          }
          return steps.pause(PAUSE).thenCompose(_ -> tell(node, ids, shards, attempt + 1));
        });
  }

  private void stopHere(List<String> persistenceIds) {
    for (String id : persistenceIds) {
      for (ActorRef actor : access.actorsOfOtherIds().running(id)) {
        ActorPath entity = HostTerm.entityOf(actor.path()).orElseThrow();
        HostTerm term = HostTerm.of(entity).orElseThrow();
        access
            .placedNow()
            .map(shards -> shards.all().get(term.shard()).link())
            .ifPresent(link -> link.stopEntity(HostTerm.keyOf(entity), term.term()));
      }
    }
  }
}
