package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.PeerLink;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * All nodes are in untrusted mode. Node 1 runs the entities, and node 2, a guest, sends to them.
 */
@Tag("ci")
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
  private static Rig cluster;

  private record Harmful() implements PossiblyHarmful, Serializable {}

  private record Unreadable() implements Serializable {
    private Object readResolve() throws ObjectStreamException {
      throw new InvalidObjectException("is never read");
    }
  }

  private final TestProbe<Object> got = TestProbe.create(cluster.system("node-1"));

  @BeforeAll
  static void start(@TempDir Path directory) {
    cluster =
        Rig.of(1, directory).settings(UNTRUSTED.formatted("\"/system/troupe-entities\"")).start();
    ReplicatedSharding.get(cluster.system("node-1"));
    ReplicatedSharding.get(cluster.start("node-2", NodeSettings.GUEST));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static ReplicaHost host(String node) {
    return ReplicaHost.get(cluster.system(node));
  }

  /** Returns the type of each message that a node counts as dropped from now on. */
  private static Queue<String> droppedOn(String node) {
    Queue<String> types = new ConcurrentLinkedQueue<>();
    StoreNode.get(cluster.system(node))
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
  private ActorRef<ShardingEnvelope<Object>> region(String node, String type) {
    return ReplicatedSharding.get(cluster.system(node))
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
    Queue<String> dropped = droppedOn("node-1");
    region("node-1", type);
    ActorRef<ShardingEnvelope<Object>> remote = region("node-2", type);

    List.of(message, "next").forEach(each -> remote.tell(new ShardingEnvelope<>("a", each)));

    got.expectMessage(PATIENCE, "next");
    assertThat(dropped).containsOnlyOnce(type);
  }

  @Test
  void a_possibly_harmful_message_is_delivered_only_from_the_same_node() {
    assertDroppedAndCounted("harmful", new Harmful());

    region("node-1", "harmful").tell(new ShardingEnvelope<>("a", new Harmful()));

    got.expectMessage(PATIENCE, new Harmful());
  }

  @Test
  void a_message_that_cannot_be_deserialized_is_counted() {
    assertDroppedAndCounted("unreadable", new Unreadable());
  }

  @Test
  void a_message_that_an_extractor_refuses_is_counted() {
    Queue<String> dropped = droppedOn("node-1");

    region("node-1", "typed").tell(new ShardingEnvelope<>("", "has no id"));
    ClassicReplicatedSharding.get(cluster.system("node-1").classicSystem())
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

    untilAsserted(() -> assertThat(dropped).containsOnlyOnce("typed", "classic"));
  }

  @Test
  void a_node_that_does_not_trust_the_path_of_entities_takes_no_batch_at_its_direct_port() {
    String wary = "wary";
    cluster.startUnready(wary, NodeSettings.GUEST + UNTRUSTED.formatted(""));
    ReplicatedSharding.get(cluster.system(wary));
    Queue<String> dropped = droppedOn(wary);
    RegionEnvelope emptyString =
        RegionEnvelope.newBuilder().setKind("A").setReplyTo("ask").setSerializerId(20).build();

    untilAsserted(() -> {
      PeerLink link = host("node-1").linkTo(host(wary).self().orElseThrow()).orElseThrow();
      RegionBatch batch =
          RegionBatch.newBuilder()
              .setNode(host("node-1").self().orElseThrow().value())
              .setIncarnation(link.ownIncarnation())
              .setToIncarnation(link.incarnation())
              .setNumber(1)
              .addEnvelopes(emptyString.toByteString())
              .build();
      link.connection().orElseThrow().send(batch.toByteArray());
      assertThat(dropped).contains(StoreListener.OTHER_TYPE);
    });
  }
}
