package io.troupe.sharding.internal.journal;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.plugin.Pending;
import io.troupe.sharding.internal.client.HostTerm;
import io.troupe.sharding.internal.client.Shard;
import io.troupe.sharding.internal.proto.store.Claim;
import io.troupe.sharding.internal.proto.store.Command;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.apache.pekko.Done;

/**
 * Takes over persistence ids for the actors of this ActorSystem that begin to recover. From then on
 * what others still send for the same id changes nothing that the new actor may have read. The
 * claims of one id are made in order, so the last actor to ask has the id. Thread-safe.
 */
final class Claims {
  /**
   * A claim that the shard has taken.
   *
   * @param newest the sequence number of the newest event
   */
  record Taken(long claim, long newest) {}

  private final Plugins plugins;
  private final Pending pending;
  private final Pending deletions;

  Claims(Plugins plugins) {
    this.plugins = plugins;
    this.pending = new Pending(plugins.executor());
    this.deletions = new Pending(plugins.executor());
  }

  /** Takes note of a deletion of events or snapshots that was just asked for, and returns it. */
  CompletionStage<Done> noteDeletion(String persistenceId, CompletionStage<Done> deletion) {
    return deletions.beside(persistenceId, deletion);
  }

  /**
   * Completes when the deletions that were asked for until now have ended. A claim must wait for
   * that: while another ActorSystem has the id the shard refuses them, but after the claim they
   * would delete what that one has written. Call this when the actor asks, not later, or the claim
   * may wait for a deletion that waits for the claim.
   */
  CompletionStage<Done> afterDeletions(String persistenceId) {
    return deletions.nowOrAfter(
        persistenceId, () -> CompletableFuture.completedStage(Done.getInstance()));
  }

  /**
   * Takes over an id. Fails with {@link JournalException.NotContiguous} if the actor is an entity
   * that has a successor.
   *
   * @param entity the actor's leadership, if it is an entity
   * @param isAbandoned says whether nobody waits any more; then no claim is made
   */
  CompletionStage<Taken> take(
      String persistenceId, Optional<HostTerm> entity, BooleanSupplier isAbandoned) {
    return pending.nowOrAfter(
        persistenceId,
        () ->
            isAbandoned.getAsBoolean()
                ? CompletableFuture.failedFuture(
                    new CancellationException("the actor has given up this recovery"))
                : plugins
                    .shardOf(persistenceId)
                    .thenCompose(shard -> take(shard, persistenceId, Fence.of(entity, shard))));
  }

  private CompletionStage<Taken> take(Shard shard, String persistenceId, Fence fence) {
    long number = plugins.store().newRequest();
    Claim.Builder claim =
        Claim.newBuilder()
            .setPersistenceId(persistenceId)
            .setClaim(number)
            .setHost(plugins.store().host())
            .setTerm(fence.term())
            .setTermShard(fence.termShard());
    return shard
        .write(Command.newBuilder().setClaim(claim).build())
        .thenApply(reply -> new Taken(number, Results.newest(reply)));
  }

  /**
   * Returns the sequence number of the newest event. Fails with {@link
   * JournalException.NotContiguous} if another actor has taken the id over after this claim.
   */
  CompletionStage<Long> confirm(String persistenceId, long claim) {
    return plugins
        .shardOf(persistenceId)
        .thenCompose(shard -> shard.newest(persistenceId, claim))
        .thenApply(Results::newest);
  }
}
