package io.troupe.simulator.actors;

import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.DeleteEvents;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.HostTerm;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * I30: once an entity has recovered, its shard refuses what its predecessor on another node still
 * sends. Faults seldom delay a request until just then, so this sends one in the predecessor's
 * name: a deletion of no events, which does no harm where it is rightly carried out.
 */
final class LateRequests {
  private final BiConsumer<String, String> fail;

  /** The run of the ActorSystem in which each persistence id has recovered last. */
  private final Map<String, Long> runs = new HashMap<>();

  /**
   * @param fail takes the invariant that is violated, and the finding
   */
  LateRequests(BiConsumer<String, String> fail) {
    this.fail = fail;
  }

  void recovered(String persistenceId, StoreNode store, HostTerm entity) {
    Long earlier = runs.put(persistenceId, store.run().id());
    if (earlier == null || earlier == store.run().id()) {
      return;
    }
    probe(
        persistenceId,
        store,
        earlier,
        entity.term(),
        Reply::hasDone,
        () ->
            fail.accept(
                "I30", persistenceId + " has recovered, and its predecessor can still write"));
  }

  /** Sends the deletion for a run. A wrong reply counts only if the entity's term still lasts. */
  static void probe(
      String id, StoreNode store, long run, long term, Predicate<Reply> isWrong, Runnable fail) {
    Shard shard = store.shards().placedNow().orElseThrow().of(id);
    DeleteEvents.Builder nothing = DeleteEvents.newBuilder().setPersistenceId(id).setRun(run);
    shard
        .write(Command.newBuilder().setDeleteEvents(nothing).build())
        .thenCompose(
            it -> isWrong.test(it) ? shard.group().confirmLeader(term) : new CompletableFuture<>())
        .thenAccept(answer -> {
          if (answer.leads()) {
            fail.run();
          }
        });
  }
}
