package io.troupe.sharding.internal.node.plugins.journal;

import io.troupe.sharding.internal.base.NodeRun;
import io.troupe.sharding.internal.node.ShardAccess;
import io.troupe.sharding.internal.proto.store.ClaimType;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.ReadNewest;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.HostTerm;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Takes over all persistence ids of an entity type in a shard at once, when this node starts the
 * first such entity in a term. The others then start with a read, and write nothing. Thread-safe.
 */
final class TypeClaims {
  private static final CompletionStage<Reply> NOT_CLAIMED =
      CompletableFuture.completedStage(
          Reply.newBuilder()
              .setRefused(Refused.newBuilder().setMessage("another node has led the shard since"))
              .build());

  private record Key(int shard, String type) {}

  /**
   * A claim that was sent.
   *
   * @param givenUpCount of the shard, before that
   */
  private record Sent(long term, long givenUpCount, CompletableFuture<Reply> reply) {
    boolean isTaken() {
      return reply.isDone() && !reply.isCompletedExceptionally() && reply.join().hasDone();
    }
  }

  private final NodeRun run;
  private final ShardAccess access;
  private final Map<Key, Sent> latest = new HashMap<>();

  /** The deletions that are under way, by shard. */
  private final Map<Integer, Integer> deletions = new HashMap<>();

  TypeClaims(NodeRun run, ShardAccess access) {
    this.run = run;
    this.access = access;
  }

  /**
   * Returns whether an actor's id is the key of its entity, and lies in the shard that runs it.
   * Other ids need not be in the hands of entities at all.
   */
  boolean covers(Shard shard, String persistenceId, Optional<HostTerm> entity) {
    return entity.isPresent()
        && entity.get().shard() == shard.number()
        && access.hosted().termOf(persistenceId).equals(entity);
  }

  /** Takes note of a deletion that was just asked for. */
  void noteDeletion(String persistenceId, CompletionStage<?> deletion) {
    access
        .placedNow()
        .map(shards -> shards.numberOf(persistenceId))
        .ifPresent(shard -> {
          countDeletions(shard, 1);
          deletion.whenComplete((done, failure) -> countDeletions(shard, -1));
        });
  }

  private synchronized void countDeletions(int shard, int change) {
    deletions.merge(shard, change, Integer::sum);
  }

  /**
   * Claims the type of an id unless that is done, and reads the number of the id's newest event.
   * The reply is a refusal if an entity of this term does not have the id that way.
   */
  CompletionStage<Reply> newest(Shard shard, String persistenceId, long term) {
    return claim(shard, EntityTypes.of(persistenceId), term)
        .thenCompose(claimed ->
            claimed.hasRefused()
                ? CompletableFuture.completedStage(claimed)
                : shard.newest(
                    ReadNewest.newBuilder().setPersistenceId(persistenceId).setTerm(term)));
  }

  /**
   * The claim is repeated after this node has given a write up, as that may take effect until the
   * shard has a later one. None is made while deletions of an earlier term are under way: the shard
   * refuses them now, but after the claim they would delete what another node has written.
   */
  synchronized CompletionStage<Reply> claim(Shard shard, String type, long term) {
    Key key = new Key(shard.number(), type);
    long givenUpCount = shard.givenUpCount();
    Sent last = latest.get(key);
    if (last != null && last.term() > term) {
      return NOT_CLAIMED;
    } else if (last != null && last.term() == term && last.givenUpCount() == givenUpCount) {
      return last.reply();
    }
    boolean isOwner = last != null && last.term() == term && last.isTaken();
    if (!isOwner && deletions.getOrDefault(shard.number(), 0) > 0) {
      return NOT_CLAIMED;
    }
    ClaimType.Builder claim = ClaimType.newBuilder().setType(type).setRun(run.id()).setTerm(term);
    CompletableFuture<Reply> reply =
        shard.write(Command.newBuilder().setClaimType(claim).build()).toCompletableFuture();
    latest.put(key, new Sent(term, givenUpCount, reply));
    return reply;
  }
}
