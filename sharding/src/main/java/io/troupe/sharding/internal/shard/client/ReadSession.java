package io.troupe.sharding.internal.shard.client;

import io.troupe.actors.Outcome;
import io.troupe.actors.spi.HostedGroup;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;

/**
 * Reads from one shard, one query at a time. The first read is linearizable. Later reads ask no
 * other node, if this node's replica is at least as far as the state that gave the first answer.
 */
final class ReadSession {
  private final HostedGroup<Command, Query, Reply> group;
  private final BooleanSupplier hasReplica;

  /** The index of the first answer; 0 before it. */
  private volatile long firstIndex;

  ReadSession(HostedGroup<Command, Query, Reply> group, BooleanSupplier hasReplica) {
    this.group = group;
    this.hasReplica = hasReplica;
  }

  CompletionStage<Outcome<Reply>> read(Query query) {
    if (firstIndex == 0) {
      return group.read(query).thenApply(this::noteFirst);
    } else if (!hasReplica.getAsBoolean()) {
      return group.read(query);
    }
    return group
        .readLocalUnlessBehind(query)
        .thenCompose(
            local -> isRecent(local) ? CompletableFuture.completedStage(local) : group.read(query));
  }

  private Outcome<Reply> noteFirst(Outcome<Reply> outcome) {
    if (outcome instanceof Outcome.Committed<Reply> first) {
      firstIndex = first.index();
    }
    return outcome;
  }

  private boolean isRecent(Outcome<Reply> outcome) {
    return outcome instanceof Outcome.Committed<Reply> local && local.index() >= firstIndex;
  }
}
