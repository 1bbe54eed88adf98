package io.troupe.sharding.internal.node.plugins.journal;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.plugin.Pending;
import io.troupe.persistence.plugin.Recovery;
import io.troupe.sharding.internal.proto.store.Claim;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.HostTerm;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.BooleanSupplier;
import org.apache.pekko.Done;

/**
 * Takes over persistence ids for the actors of this ActorSystem that begin to recover. From then on
 * what others still send for the same id changes nothing that the new actor may have read. The
 * claims of one id are made in order, so the last actor to ask has the id. An entity needs no claim
 * of its own where {@link TypeClaims} has taken its id. An actor that recovers the id of another
 * entity takes nothing over yet: it is a {@link Guest}. Thread-safe.
 */
final class Claims {
  /** A power of two. Ids that share a counter only cost each other a read. */
  private static final int WRITE_COUNTERS = 4_096;

  /** A persistence id that an actor has taken over. */
  sealed interface Taken extends Recovery.Takeover {
    /** Returns the sequence number of the newest event at that time. */
    long newest();

    /** Returns the number up to which a copy has left numbers out after that event, or 0. */
    long skippedTo();

    /** Returns the sequence number that the actor's next event follows. */
    default long highest() {
      return Math.max(newest(), skippedTo());
    }

    /** Returns true only if it had no snapshot then. */
    default boolean hasNoSnapshot() {
      return false;
    }

    /** Returns whether the id was mended, and takes no write before {@link Claims#highest}. */
    default boolean isFenced() {
      return false;
    }
  }

  private record ByClaim(long claim, long newest, long skippedTo, boolean isFenced)
      implements Taken {
    ByClaim(long claim, Reply end, boolean isFenced) {
      this(claim, Results.newest(end), end.getDone().getSkippedTo(), isFenced);
    }
  }

  /**
   * The claim of an entity's type.
   *
   * @param endedWrites the id's counter before the read
   */
  private record ByType(
      HostTerm entity, long newest, long skippedTo, boolean hasNoSnapshot, int endedWrites)
      implements Taken {
    ByType(HostTerm entity, Reply end, boolean hasNoSnapshot, int endedWrites) {
      this(entity, Results.newest(end), end.getDone().getSkippedTo(), hasNoSnapshot, endedWrites);
    }
  }

  /**
   * A claim that leaves the id with its entity, which may write and delete meanwhile.
   *
   * @param deletedTo the last event that was deleted at the time of the claim
   * @param endedWrites the id's counter before the claim
   */
  record Guest(long newest, long skippedTo, long deletedTo, boolean isFenced, int endedWrites)
      implements Taken {
    Guest(Reply end, long deletedTo, boolean isFenced, int endedWrites) {
      this(Results.newest(end), end.getDone().getSkippedTo(), deletedTo, isFenced, endedWrites);
    }
  }

  private final Plugins plugins;
  private final Pending pending;
  private final Pending deletions;
  private final TypeClaims types;
  private final AtomicIntegerArray endedWrites = new AtomicIntegerArray(WRITE_COUNTERS);

  Claims(Plugins plugins) {
    this.plugins = plugins;
    this.pending = new Pending(plugins.executor());
    this.deletions = new Pending(plugins.executor());
    this.types = new TypeClaims(plugins.run(), plugins.shards());
  }

  /** Claims an entity type for the leader of a term, unless that is done. */
  CompletionStage<Reply> takeType(Shard shard, String type, long term) {
    return types.claim(shard, type, term);
  }

  /** Takes note that a write of events has ended, so that an earlier read may lack them. */
  void noteEndedWrite(String persistenceId) {
    endedWrites.incrementAndGet(counterOf(persistenceId));
  }

  private static int counterOf(String persistenceId) {
    return persistenceId.hashCode() & (WRITE_COUNTERS - 1);
  }

  /** Takes note of a deletion of events or snapshots that was just asked for, and returns it. */
  CompletionStage<Done> noteDeletion(String persistenceId, CompletionStage<Done> deletion) {
    types.noteDeletion(persistenceId, deletion);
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
   * @param isAbandoned says whether nobody waits any more; then no claim is made
   */
  CompletionStage<Taken> take(String persistenceId, Claimant actor, BooleanSupplier isAbandoned) {
    return pending.nowOrAfter(
        persistenceId,
        () ->
            plugins
                .shardOf(persistenceId)
                .thenCompose(shard -> take(shard, persistenceId, actor, isAbandoned)));
  }

  private CompletionStage<Taken> take(
      Shard shard, String id, Claimant actor, BooleanSupplier isAbandoned) {
    if (actor.mayBeGuest(id) || !types.covers(shard, id, actor.host())) {
      return claim(shard, id, actor, isAbandoned);
    }
    HostTerm host = actor.host().orElseThrow();
    int ended = endedWrites.get(counterOf(id));
    return types
        .newest(shard, id, host.term())
        .thenCompose(reply ->
            reply.hasRefused() || reply.getDone().getNeedsClaim()
                ? claim(shard, id, actor, isAbandoned)
                : CompletableFuture.completedStage(
                    new ByType(host, reply, reply.getDone().getHasNoSnapshot(), ended)));
  }

  private CompletionStage<Taken> claim(
      Shard shard, String persistenceId, Claimant actor, BooleanSupplier isAbandoned) {
    if (isAbandoned.getAsBoolean()) {
      return CompletableFuture.failedFuture(
          new CancellationException("the actor has given up this recovery"));
    }
    Fence fence = Fence.of(actor.host(), shard);
    int ended = endedWrites.get(counterOf(persistenceId));
    long number = plugins.run().newRequest();
    Claim.Builder claim =
        Claim.newBuilder()
            .setPersistenceId(persistenceId)
            .setClaim(number)
            .setRun(plugins.run().id())
            .setActor(actor.inClaim(persistenceId))
            .setIsDescendant(actor.isDescendant())
            .setTerm(fence.term())
            .setTermShard(fence.termShard());
    return shard
        .write(Command.newBuilder().setClaim(claim).build())
        .thenApply(reply -> {
          boolean isFenced = reply.getDone().getIsFenced();
          return reply.getDone().getIsGuest()
              ? new Guest(reply, reply.getDone().getDeletedTo(), isFenced, ended)
              : new ByClaim(number, reply, isFenced);
        });
  }

  /**
   * Returns the id as it is now. Call it when the earlier writes of the id have ended. Fails with
   * {@link JournalException.NotContiguous} if another actor has taken the id over since.
   *
   * @param snapshotNr the sequence number of the actor's snapshot; 0 if it has none. If no event
   *     follows that, and this node has written none since, the shard is not asked again
   */
  CompletionStage<Taken> confirm(String id, Taken taken, long snapshotNr) {
    int ended = endedWrites.get(counterOf(id));
    return switch (taken) {
      case ByClaim own ->
          plugins
              .shardOf(id)
              .thenCompose(shard -> shard.newest(id, own.claim()))
              .thenApply(reply -> new ByClaim(own.claim(), reply, own.isFenced()));
      case Guest guest when guest.endedWrites() == ended -> CompletableFuture.completedStage(taken);
      case Guest guest ->
          plugins
              .shardOf(id)
              .thenCompose(shard -> shard.newest(id, 0))
              .thenApply(reply -> new Guest(reply, guest.deletedTo(), guest.isFenced(), ended));
      case ByType byType when byType.newest() == snapshotNr && byType.endedWrites() == ended ->
          CompletableFuture.completedStage(taken);
      case ByType byType ->
          plugins
              .shardOf(id)
              .thenCompose(shard -> types.newest(shard, id, byType.entity().term()))
              .thenApply(reply -> new ByType(byType.entity(), reply, false, ended));
    };
  }

  /**
   * Returns the highest sequence number to an actor that has a snapshot with this number. If that
   * is beyond it, the actor's first event will leave numbers out, which the shard allows only after
   * a claim of the id itself. Call it when the earlier writes of the id have ended.
   */
  CompletionStage<Long> highest(
      String id, Taken taken, long snapshotNr, BooleanSupplier isAbandoned) {
    if (!(taken instanceof ByType byType) || snapshotNr <= taken.highest()) {
      return liftFence(id, taken);
    }
    Claimant entity = new Claimant(Optional.of(byType.entity()), id, false);
    return pending
        .nowOrAfter(
            id,
            () -> plugins.shardOf(id).thenCompose(shard -> claim(shard, id, entity, isAbandoned)))
        .thenApply(claimed -> {
          if (claimed.newest() != taken.newest() || claimed.highest() != taken.highest()) {
            throw new JournalException.NotContiguous(
                id + ": another actor with this persistence id has written meanwhile");
          }
          return claimed.highest();
        });
  }

  private CompletionStage<Long> liftFence(String id, Taken taken) {
    if (!(taken instanceof ByClaim own && own.isFenced())) {
      return CompletableFuture.completedStage(taken.highest());
    }
    Claim.Builder lift =
        Claim.newBuilder()
            .setPersistenceId(id)
            .setClaim(own.claim())
            .setRun(plugins.run().id())
            .setLiftsFence(true);
    return plugins.write(id, Command.newBuilder().setClaim(lift)).thenApply(done -> own.highest());
  }
}
