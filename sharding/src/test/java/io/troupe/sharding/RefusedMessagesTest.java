package io.troupe.sharding;

import static io.troupe.sharding.Nodes.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.PeerLink;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.proto.entity.RegionBatch;
import io.troupe.sharding.internal.proto.entity.RegionEnvelope;
import io.troupe.sharding.spi.StoreListener;
import java.io.InvalidObjectException;
import java.io.ObjectStreamException;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.pekko.actor.PossiblyHarmful;
import org.apache.pekko.actor.Props;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All nodes are in untrusted mode. Node 0 runs the entities, and node 1 sends to them. */
class RefusedMessagesTest {
  private static final String UNTRUSTED =
      """
      troupe.sharding.shards = 2
      pekko.remote.artery.untrusted-mode = on
      pekko.remote.artery.trusted-selection-paths = [
        "/system/cluster/core/daemon", "/system/cluster/heartbeatReceiver"
        "/system/troupe-health", "/system/troupe-cuts", %s]
      """;

  @SuppressWarnings("NullAway.Init")
  private static Nodes nodes;

  private record Harmful() implements PossiblyHarmful, Serializable {}

  private record Unreadable() implements Serializable {
    private Object readResolve() throws ObjectStreamException {
      throw new InvalidObjectException("is never read");
    }
  }

  private final TestProbe<Object> got = TestProbe.create(nodes.system(0));

  @BeforeAll
  static void start(@TempDir Path directory) {
    nodes = new Nodes(directory, 1, UNTRUSTED.formatted("\"/system/troupe-entities\""));
    ReplicatedSharding.get(nodes.system(0));
    Nodes.get(StoreNode.get(nodes.system(0)).shards().open());
    ReplicatedSharding.get(nodes.system(nodes.startGuest()));
    TestProbe.create(nodes.system(0))
        .awaitAssert(PATIENCE, () -> assertThat(host(1).compatibility().level()).isGreaterThan(1));
  }

  @AfterAll
  static void stop() {
    nodes.close();
  }

  private static ReplicaHost host(int node) {
    return ReplicaHost.get(nodes.system(node));
  }

  /** Returns the type of each message that a node counts as dropped from now on. */
  private static Queue<String> droppedOn(int node) {
    Queue<String> types = new ConcurrentLinkedQueue<>();
    StoreNode.get(nodes.system(node))
        .run()
        .measurements()
        .addListener(
            new StoreListener() {
              @Override
              public void dropped(String type) {
                types.add(type);
              }
            });
    return types;
  }

  /** Starts entities that pass all on to {@link #got}. */
  private ActorRef<ShardingEnvelope<Object>> region(int node, String type) {
    return ReplicatedSharding.get(nodes.system(node))
        .init(
            Entity.of(
                EntityTypeKey.create(Object.class, type),
                context ->
                    Behaviors.monitor(
                        Object.class,
                        got.ref(),
                        Behaviors.receiveMessage(any -> Behaviors.same()))));
  }

  private void assertDroppedAndCounted(String type, Object message) {
    Queue<String> dropped = droppedOn(0);
    region(0, type);
    ActorRef<ShardingEnvelope<Object>> remote = region(1, type);

    List.of(message, "next").forEach(each -> remote.tell(new ShardingEnvelope<>("a", each)));

    got.expectMessage(PATIENCE, "next");
    assertThat(dropped).containsOnlyOnce(type);
  }

  @Test
  void a_possibly_harmful_message_is_delivered_only_from_the_same_node() {
    assertDroppedAndCounted("harmful", new Harmful());

    region(0, "harmful").tell(new ShardingEnvelope<>("a", new Harmful()));

    got.expectMessage(PATIENCE, new Harmful());
  }

  @Test
  void a_message_that_cannot_be_deserialized_is_counted() {
    assertDroppedAndCounted("unreadable", new Unreadable());
  }

  @Test
  void a_message_that_an_extractor_refuses_is_counted() {
    Queue<String> dropped = droppedOn(0);

    region(0, "typed").tell(new ShardingEnvelope<>("", "has no id"));
    ClassicReplicatedSharding.get(nodes.system(0).classicSystem())
        .start(
            "classic",
            Props.empty(),
            new ShardRegion.HashCodeMessageExtractor(1) {
              @Override
              public String entityId(Object message) {
                throw new IllegalArgumentException("knows no message");
              }
            })
        .tell("unknown", org.apache.pekko.actor.ActorRef.noSender());

    got.awaitAssert(PATIENCE, () -> assertThat(dropped).containsOnlyOnce("typed", "classic"));
  }

  @Test
  void a_node_that_does_not_trust_the_path_of_entities_takes_no_batch_at_its_direct_port() {
    int wary = nodes.startGuest(UNTRUSTED.formatted(""));
    ReplicatedSharding.get(nodes.system(wary));
    Queue<String> dropped = droppedOn(wary);
    RegionEnvelope emptyString =
        RegionEnvelope.newBuilder().setKind("A").setReplyTo("ask").setSerializerId(20).build();

    got.awaitAssert(
        PATIENCE,
        () -> {
          PeerLink link = host(0).linkTo(host(wary).self().orElseThrow()).orElseThrow();
          RegionBatch batch =
              RegionBatch.newBuilder()
                  .setNode(host(0).self().orElseThrow().value())
                  .setIncarnation(link.ownIncarnation())
                  .setToIncarnation(link.incarnation())
                  .setNumber(1)
                  .addEnvelopes(emptyString.toByteString())
                  .build();
          link.connection().orElseThrow().send(batch.toByteArray());
          return assertThat(dropped).contains(StoreListener.OTHER_TYPE);
        });
  }
}
