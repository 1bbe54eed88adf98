package io.troupe.actors;

import static io.troupe.testkit.multijvm.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.internal.wire.gateway.WireSerializer;
import io.troupe.actors.internal.wire.proto.GatewayProto;
import java.nio.file.Path;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.apache.pekko.serialization.SerializationExtension;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that cannot talk to each other in the usual way. */
@Tag("ci")
class MeetingTest {
  @TempDir Path directory;

  @Test
  void a_node_of_another_version_is_reported_once_however_often_it_greets() {
    try (TestNode node = new TestNode(directory, "")) {
      node.write("+a");
      ActorSystem system = node.kit.system().classicSystem();

      LoggingTestKit.error("wire format 7, and this one 1")
          .withOccurrences(1)
          .expect(
              node.kit.system(),
              () ->
                  LoggingTestKit.error("wire format 8")
                      .expect(
                          node.kit.system(),
                          () -> {
                            greet(system, "pekko://test@127.0.0.1:1", 7);
                            greet(system, "pekko://test@127.0.0.1:1", 7);
                            greet(system, "pekko://test@127.0.0.1:2", 8);
                            return true;
                          }));

      assertThat(get(node.group.write("+b"))).isInstanceOf(Outcome.Committed.class);
    }
  }

  private static void greet(ActorSystem system, String from, int format) {
    byte[] hello =
        GatewayProto.Hello.newBuilder().setFormat(format).setAddress(from).build().toByteArray();
    Object read =
        SerializationExtension.get(system).deserialize(hello, WireSerializer.IDENTIFIER, "H").get();
    system.actorSelection("/system/troupe/gateway").tell(read, ActorRef.noSender());
  }

  @Test
  void nodes_whose_direct_ports_cannot_be_reached_talk_through_artery() {
    String closed = "troupe.gateway.direct { port = 1, bind-port = 0 }";
    try (LedgerCluster cluster = LedgerCluster.start(directory, 2, closed)) {
      cluster.writeUntilCommitted("node-1", "+a");

      assertThat(get(cluster.group("node-2").write("+b"))).isInstanceOf(Outcome.Committed.class);
    }
  }

  @Test
  void nodes_meet_in_untrusted_mode_without_trusted_selection_paths() {
    String untrusted = "pekko.remote.artery.untrusted-mode = on";
    try (LedgerCluster cluster = LedgerCluster.start(directory, 2, untrusted)) {
      cluster.writeUntilCommitted("node-1", "+a");

      assertThat(get(cluster.group("node-2").write("+b"))).isInstanceOf(Outcome.Committed.class);
    }
  }
}
