package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.testkit.cluster.TestCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import troupe.shaded.protobuf.ByteString;

/** A node that holds no shard reads through messages, which have a limit. */
class GuestQueriesTest {
  private static final int BYTE_ARRAY_SERIALIZER = 4;

  @Test
  void a_node_without_the_shard_reads_many_tiny_events_whatever_the_length_of_their_id(
      @TempDir Path directory) {
    try (TestCluster cluster = Clusters.start(directory, 1, "")) {
      ActorSystem<?> guest = cluster.start("guest", Clusters.GUEST);
      Shards shards = get(StoreNode.get(cluster.system("node-1")).shards().open());
      String cart = "ShoppingCartOfCustomer|" + UUID.randomUUID();
      String longest = "x".repeat(120 << 10);
      get(shards.of(cart).write(append(cart, 2_000, 1)));
      get(shards.of(longest).write(append(longest, 2, 150_000)));

      ReplicatedReadJournal queries =
          PersistenceQuery.get(guest)
              .getReadJournalFor(ReplicatedReadJournal.class, ReplicatedReadJournal.IDENTIFIER);

      List<Long> numbers =
          get(
              queries
                  .currentEventsByTag("red", Offset.noOffset())
                  .map(event -> event.sequenceNr())
                  .runWith(Sink.seq(), guest));

      assertThat(numbers).hasSize(2_002);
      assertThat(
              get(queries.currentEventsByPersistenceId(longest, 1, 2).runWith(Sink.seq(), guest)))
          .hasSize(2);
    }
  }

  private static Command append(String id, int events, int bytes) {
    Append.Builder append = Append.newBuilder().setPersistenceId(id).setWriter("w".repeat(36));
    Serialized.Builder payload =
        Serialized.newBuilder()
            .setSerializerId(BYTE_ARRAY_SERIALIZER)
            .setPayload(ByteString.copyFrom(new byte[bytes]));
    for (int number = 1; number <= events; number++) {
      append.addEvents(Event.newBuilder().setSequenceNr(number).addTags("red").setEvent(payload));
    }
    return Command.newBuilder().setAppend(append).build();
  }
}
