package io.troupe.simulator.actors;

import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.DeleteEvents;
import io.troupe.sharding.internal.shard.client.HostTerm;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;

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
    Shard shard = store.shards().placedNow().orElseThrow().of(persistenceId);
    DeleteEvents.Builder late =
        DeleteEvents.newBuilder().setPersistenceId(persistenceId).setRun(earlier);
    shard
        .write(Command.newBuilder().setDeleteEvents(late).build())
        .thenAccept(
            reply -> {
              if (reply.hasDone()) {
                requireLaterTerm(persistenceId, shard, entity.term());
              }
            });
  }

  /** The predecessor's node may lead again by now, and have the id back. */
  private void requireLaterTerm(String persistenceId, Shard shard, long term) {
    shard
        .group()
        .confirmLeader(term)
        .thenAccept(
            answer -> {
              if (answer.leads()) {
                fail.accept(
                    "I30", persistenceId + " has recovered, and its predecessor can still write");
              }
            });
  }
}
