package io.troupe.sharding.internal.entity.once;

import io.troupe.sharding.internal.entity.routing.RegionMessage.ToHost;
import io.troupe.sharding.internal.node.plugins.journal.WithRows;
import io.troupe.sharding.internal.proto.entity.Keying;
import io.troupe.sharding.internal.proto.rows.EntityKey;
import io.troupe.sharding.internal.proto.rows.KeyState;
import io.troupe.sharding.internal.proto.rows.ReadKeys;
import io.troupe.sharding.internal.proto.rows.WriteRows;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.shard.client.Shard;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The part of a host that serves a type with durable effects. Thread-safe.
 *
 * @param term in which this node leads the shard
 */
public record OnceHost(OnceType type, Shard shard, long term, Tickets tickets) {
  /** A query has at most so many bytes of keys, and one key more. */
  private static final int MAX_QUERY_BYTES = 64 << 10;

  /** Returns the behavior of an entity, with its handlers wrapped. */
  public <M> Behavior<M> wrap(String entityId, Behavior<M> behavior) {
    return OnceBehaviors.wrap(this, entityId, behavior);
  }

  String persistenceId(String entityId) {
    return type.name() + "|" + entityId;
  }

  /**
   * Answers the commands among some messages whose keys are used. The type is claimed first, as
   * until then a write of the last leader may still arrive.
   */
  public CompletionStage<?> lookUp(List<ToHost> messages) {
    List<ToHost> unknown = tickets.toLookUp(messages);
    return unknown.isEmpty()
        ? CompletableFuture.completedStage(Done.getInstance())
        : type.plugins().claimType(shard, type.name(), term).thenCompose(claimed -> read(unknown));
  }

  private CompletionStage<Done> read(List<ToHost> unknown) {
    ReadKeys.Builder query = ReadKeys.newBuilder();
    for (int i = 0, bytes = 0; i < unknown.size() && bytes < MAX_QUERY_BYTES; i++) {
      EntityKey key = keyOf(unknown.get(i));
      query.addKeys(key);
      bytes += key.getSerializedSize() + Integer.BYTES;
    }
    return shard
        .readRows(Query.newBuilder().setKeys(query))
        .thenCompose(reply -> {
          List<KeyState> states = reply.getKeys().getStatesList();
          if (states.isEmpty()) {
            throw new IllegalStateException("a shard has not said whether a key is used");
          }
          for (int i = 0; i < states.size(); i++) {
            tickets.lookedUp(unknown.get(i), states.get(i));
          }
          return states.size() == unknown.size()
              ? CompletableFuture.completedStage(Done.getInstance())
              : read(unknown.subList(states.size(), unknown.size()));
        });
  }

  private EntityKey keyOf(ToHost sent) {
    Keying keying = Ticket.keyedIn(sent).keying();
    EntityKey.Builder key =
        EntityKey.newBuilder()
            .setPersistenceId(persistenceId(sent.message().entityId()))
            .setKey(keying.getKey());
    return (keying.hasSeen() ? key.setSeen(keying.getSeen()) : key).build();
  }

  /** Stores the rows of a command that persists nothing. Ends where users' code may run. */
  void writeAlone(String entityId, WithRows.Source source) {
    WriteRows.Builder write =
        WriteRows.newBuilder()
            .setPersistenceId(persistenceId(entityId))
            .setRun(type.plugins().run().id())
            .setTerm(term);
    type.plugins().writeRows(shard, write, source);
  }
}
