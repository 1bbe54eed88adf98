package io.troupe.simulator.actors;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.shard.client.Shards;

/** Asks the nodes of a {@link StoreWorld}. */
final class Stores {
  private static final int BYTE_ARRAY_SERIALIZER = 4;

  private Stores() {}

  static Shards shards(StoreWorld world, int node) {
    return StoreNode.get(world.life(node).system()).shards().placedNow().orElseThrow();
  }

  /** Stores the first event of an id through a node, as a writer with this clock would. */
  static void writeFirstEvent(StoreWorld world, int node, String id, String tag, long clock) {
    Append.Builder append = Append.newBuilder().setPersistenceId(id).setClock(clock);
    append
        .addEventsBuilder()
        .setSequenceNr(1)
        .addTags(tag)
        .getEventBuilder()
        .setSerializerId(BYTE_ARRAY_SERIALIZER);
    Command command = Command.newBuilder().setAppend(append).build();
    assertThat(world.get(shards(world, node).of(id).write(command)).hasDone()).isTrue();
  }
}
