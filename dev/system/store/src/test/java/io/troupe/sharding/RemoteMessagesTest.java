package io.troupe.sharding;

import static io.troupe.rig.NodeSettings.GUEST;
import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.untilPresent;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.PeerLink;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.rig.Rig;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.serialized.Serialized;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Event;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import troupe.shaded.protobuf.ByteString;

/** Node 1 runs all entities. Guests send to them: node 2 directly, node 3 through Artery. */
@Execution(ExecutionMode.SAME_THREAD) // one test breaks the connection of all
@Tag("full")
class RemoteMessagesTest {
  private static final int BYTE_ARRAY_SERIALIZER = 4;

  @SuppressWarnings("NullAway.Init")
  private static Rig cluster;

  private record Question(ActorRef<Object> replyTo) implements Serializable {}

  /** Has no serializer. */
  private record Unsendable(Object content) {}

  private final TestProbe<Object> got = TestProbe.create(cluster.system("node-1"));

  @BeforeAll
  static void start(@TempDir Path directory) {
    // At worst, each message is a batch of its own, and Artery sends none until all are queued.
    String queue = "pekko.remote.artery.advanced.outbound-message-queue-size = 20000";
    cluster = Rig.of(1, directory).settings("troupe.sharding.shards = 2, " + queue).start();
    cluster.start("node-2", GUEST);
    cluster.start("node-3", GUEST + "troupe.gateway.direct.enabled = off");
    cluster.systems().forEach(ReplicatedSharding::get);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  /** Returns an entity that passes all on to {@link #got}, as a node reaches it. */
  private EntityRef<Object> entity(String node, String type) {
    EntityTypeKey<Object> key = EntityTypeKey.create(Object.class, type);
    for (String each : List.of("node-1", node)) {
      ReplicatedSharding.get(cluster.system(each))
          .init(
              Entity.of(
                  key,
                  context ->
                      Behaviors.monitor(
                          Object.class,
                          got.ref(),
                          Behaviors.receiveMessage(any -> Behaviors.same()))));
    }
    return ReplicatedSharding.get(cluster.system(node)).entityRefFor(key, "a");
  }

  private static Optional<PeerLink.Connection> connectionOf(String node) {
    return ReplicaHost.get(cluster.system(node))
        .linkTo(ReplicaHost.get(cluster.system("node-1")).self().orElseThrow())
        .flatMap(PeerLink::connection);
  }

  @Test
  void messages_keep_their_order_while_the_direct_connection_breaks_and_comes_back() {
    EntityRef<Object> entity = entity("node-2", "broken");
    entity.tell("start");
    got.expectMessage(PATIENCE, "start");
    Set<PeerLink.Connection> closed = new HashSet<>();
    int parts = 3;
    int each = 3_000;

    for (int part = 0; part < parts; part++) {
      PeerLink.Connection connection =
          untilPresent(
              "a new connection",
              () -> connectionOf("node-2").filter(open -> !closed.contains(open)));
      closed.add(connection);
      IntStream.range(part * each, (part + 1) * each).forEach(entity::tell);
      got.expectMessage(PATIENCE, part * each);
      connection.close();
      assertThat(got.receiveSeveralMessages(each - 1, PATIENCE))
          .isEqualTo(IntStream.range(part * each + 1, (part + 1) * each).boxed().toList());
    }
  }

  @Test
  void without_direct_connections_messages_keep_their_order_and_asks_are_answered() {
    EntityRef<Object> entity = entity("node-3", "indirect");
    List<Integer> sent = IntStream.range(0, 5_000).boxed().toList();

    sent.forEach(entity::tell);
    CompletionStage<Object> answer = entity.ask(Question::new, PATIENCE);

    assertThat(got.receiveSeveralMessages(sent.size(), PATIENCE)).isEqualTo(sent);
    got.expectMessageClass(Question.class, PATIENCE).replyTo().tell("answer");
    assertThat(get(answer)).isEqualTo("answer");
    assertThat(connectionOf("node-3")).isEmpty();
  }

  @Test
  void a_message_that_is_too_large_or_cannot_be_serialized_fails_alone() {
    EntityRef<Object> entity = entity("node-2", "bad");

    List.of("first", new Object(), "second", new byte[300 << 10], "third").forEach(entity::tell);
    entity.tell(new byte[250 << 10]);

    assertThat(got.receiveSeveralMessages(3, PATIENCE)).containsExactly("first", "second", "third");
    assertThat(got.expectMessageClass(byte[].class, PATIENCE)).hasSize(250 << 10);
  }

  @Test
  void the_reference_for_a_reply_is_the_callers_and_can_be_watched_and_sent_on() {
    CompletionStage<Object> answer = entity("node-2", "asked").ask(Question::new, PATIENCE);
    ActorRef<Object> replyTo = got.expectMessageClass(Question.class, PATIENCE).replyTo();
    String path = ActorRefResolver.get(cluster.system("node-1")).toSerializationFormat(replyTo);

    assertThat(Adapter.toClassic(replyTo).getClass().getName()).startsWith("io.troupe.");
    assertThat(path).startsWith(cluster.system("node-2").address() + "/temp/asked-a$");
    assertThat(replyTo)
        .isEqualTo(ActorRefResolver.get(cluster.system("node-1")).resolveActorRef(path));

    ActorRefResolver.get(cluster.system("node-3")).resolveActorRef(path).tell("from a third node");
    assertThat(get(answer)).isEqualTo("from a third node");
    got.expectTerminated(replyTo, PATIENCE);
  }

  @Test
  void a_reply_arrives_whether_it_fits_into_a_batch_or_not() {
    EntityRef<Object> entity = entity("node-2", "replying");

    for (int bytes : List.of(1, 200 << 10)) {
      CompletionStage<Object> answer = entity.ask(Question::new, PATIENCE);
      got.expectMessageClass(Question.class, PATIENCE).replyTo().tell(new byte[bytes]);

      assertThat(get(answer)).isEqualTo(new byte[bytes]);
    }
  }

  @Test
  void a_message_that_cannot_be_serialized_is_reported_with_its_class() {
    EntityRef<Object> entity = entity("node-2", "unsendable");

    LoggingTestKit.error("Failed to serialize message")
        .withCustom(event ->
            String.valueOf(event.getThrowable())
                .contains("a message of " + Unsendable.class + " to entity"))
        .withCheckExcess(false)
        .expect(
            cluster.system("node-2"),
            () -> {
              entity.tell(new Unsendable(new Object()));
              return true;
            });
  }

  /** A guest reads through messages, which have a limit. */
  @Test
  void a_guest_reads_many_tiny_events_whatever_the_length_of_their_id() {
    Shards shards = get(StoreNode.get(cluster.system("node-1")).shards().open());
    String cart = "ShoppingCartOfCustomer|" + UUID.randomUUID();
    String longest = "x".repeat(120 << 10);
    get(shards.of(cart).write(append(cart, 2_000, 1)));
    get(shards.of(longest).write(append(longest, 2, 150_000)));

    for (String node : List.of("node-2", "node-3")) {
      ActorSystem<?> guest = cluster.system(node);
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
