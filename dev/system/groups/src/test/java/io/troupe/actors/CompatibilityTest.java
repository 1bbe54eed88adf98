package io.troupe.actors;

import static io.troupe.actors.spi.Compatibility.NEWEST;
import static io.troupe.actors.spi.Compatibility.OLDEST;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.troupe.actors.spi.Compatibility;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.persistence.DataDirectory;
import io.troupe.persistence.DurableFile;
import io.troupe.protocols.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes agree on a compatibility level. A node that is held greets as the latest release does. */
@Tag("ci")
class CompatibilityTest {
  private static final String QUICK = "troupe.gateway.seek-interval = 100ms\n";
  private static final String HELD = QUICK + "troupe.compatibility.max-level = " + OLDEST;
  private static final NodeId FIRST = new NodeId("node-1");
  private static final NodeId SECOND = new NodeId("node-2");
  private static final Map<String, String> OWNER = Map.of("cluster", "test", "node-id", "node-1");

  @TempDir Path directory;

  @Test
  void the_level_rises_when_the_last_node_is_upgraded_and_then_an_older_node_is_refused() {
    // Were the first node quick, it would take the older one for lost after a short pause.
    try (LedgerCluster cluster = LedgerCluster.build(directory, 2, "")) {
      cluster.start("node-1");
      Compatibility first = of(cluster.system("node-1"));
      first.raiseIfUnderstoodBy(List.of(FIRST, SECOND));
      assertThat(first.level()).as("with a member that was never met").isEqualTo(OLDEST);

      cluster.start("node-2", HELD);
      cluster.writeUntilCommitted("node-1", "+a");
      first.raiseIfUnderstoodBy(List.of(FIRST, SECOND));
      assertThat(first.level()).as("with an older member").isEqualTo(OLDEST);
      first.raiseIfUnderstoodBy(List.of(FIRST));
      assertThat(first.level()).as("with an older node that is no member").isEqualTo(OLDEST);

      cluster.stop("node-2");
      cluster.start("node-2", QUICK);
      cluster.writeUntilCommitted("node-1", "+b");
      first.raiseIfUnderstoodBy(List.of(FIRST, SECOND));
      assertThat(first.level()).isEqualTo(NEWEST);
      cluster.writeUntilCommitted("node-1", "+c");
      assertThat(of(cluster.system("node-2")).level())
          .as("of whom stored the write")
          .isEqualTo(NEWEST);

      LoggingTestKit.error("node node-1: node node-3 at pekko://test@127.0.0.1:")
          .withMessageRegex(
              "understands compatibility level %d, .* at level %d. Run this node's"
                  .formatted(OLDEST, NEWEST))
          .withCheckExcess(false)
          .expect(cluster.system("node-1"), () -> cluster.call("node-3", HELD));
      assertThat(Troupe.get(cluster.system("node-1")).addressOf(new NodeId("node-3"))).isEmpty();
      assertThat(of(cluster.system("node-3")).level()).isEqualTo(OLDEST);
    }
  }

  @Test
  void a_directory_is_closed_to_older_releases_only_when_the_level_has_risen() throws IOException {
    try (TestNode held = new TestNode(directory, HELD)) {
      of(held.kit.system()).raiseIfUnderstoodBy(List.of(FIRST));
    }
    DataDirectory.open(directory, OWNER, OLDEST).close();

    try (TestNode node = new TestNode(directory, QUICK)) {
      awaitRaise(of(node.kit.system()));
    }

    assertThatThrownBy(() -> DataDirectory.open(directory, OWNER, OLDEST))
        .hasMessageContaining("field format: expected 1 to %d, found %d", OLDEST, NEWEST);
    try (TestNode heldTooLate = new TestNode(directory, HELD)) {
      assertThat(of(heldTooLate.kit.system()).level()).isEqualTo(NEWEST);
    }
  }

  @Test
  void a_restarted_node_gives_older_clients_time_to_greet_it() {
    new TestNode(directory, "").close();

    try (TestNode node = new TestNode(directory, "troupe.gateway.seek-interval = 1m")) {
      Compatibility compatibility = of(node.kit.system());
      compatibility.raiseIfUnderstoodBy(List.of(FIRST));
      assertThat(compatibility.level()).isEqualTo(OLDEST);

      compatibility.require(NEWEST);
      assertThat(compatibility.level()).isEqualTo(NEWEST);
    }
  }

  @Test
  void a_level_that_cannot_be_stored_is_not_used_until_it_can() throws IOException {
    try (TestNode node = new TestNode(directory, "")) {
      Compatibility compatibility = of(node.kit.system());
      Path identity = directory.resolve("identity");
      Files.delete(identity);
      Files.createDirectory(identity);

      compatibility.raiseIfUnderstoodBy(List.of(FIRST));
      assertThatThrownBy(() -> compatibility.require(NEWEST))
          .isInstanceOf(UncheckedIOException.class);
      assertThat(compatibility.level()).isEqualTo(OLDEST);

      Files.delete(identity);
      awaitRaise(compatibility);
    }
  }

  @Test
  void a_directory_of_a_later_level_is_refused() throws IOException {
    try (DataDirectory later = DataDirectory.open(directory, OWNER)) {
      later.raiseFormat(NEWEST + 1);
    }

    assertThatThrownBy(() -> new TestNode(directory, ""))
        .hasStackTraceContaining("field format: expected 1 to %d, found %d", NEWEST, NEWEST + 1);
    assertThat(directory.toFile().list()).containsExactlyInAnyOrder("identity", "lock");
  }

  @Test
  void an_old_directory_that_returns_does_not_stop_the_node_that_has_replaced_it()
      throws IOException {
    Path former = directory.resolve("former");
    try (DataDirectory old = DataDirectory.open(former, OWNER)) {
      DurableFile.write(old.resolve("incarnation"), out -> out.write(new byte[Long.BYTES]));
    }
    try (LedgerCluster cluster = LedgerCluster.build(directory.resolve("cluster"), 1, "")) {
      cluster.start("node-1");
      cluster.writeUntilCommitted("node-1", "+a");
      ActorSystem<?> holder = cluster.system("node-1");
      String settings =
          """
          pekko.actor.provider = remote
          pekko.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
          troupe { node-id = node-1, data-dir = "%s", gateway.contact-points = ["%s"] }
          """
              .formatted(former, holder.address());
      ActorTestKit returned =
          ActorTestKit.create("test", ConfigFactory.parseString(QUICK + settings));
      try {
        ReplicaHost host = ReplicaHost.get(returned.system());
        until("the returned node gives way", () -> host.asDuplicate().isPresent());
      } finally {
        returned.shutdownTestKit();
      }

      assertThat(ReplicaHost.get(holder).asDuplicate()).isEmpty();
      cluster.writeUntilCommitted("node-1", "+b");
    }
  }

  @Test
  void a_max_level_below_the_latest_release_is_refused() {
    assertThatThrownBy(() -> new TestNode(directory, "troupe.compatibility.max-level = 6"))
        .hasStackTraceContaining("troupe.compatibility.max-level")
        .hasStackTraceContaining("remove the key, or set it to 7");
    assertThat(directory).isEmptyDirectory();
  }

  private static void awaitRaise(Compatibility compatibility) {
    until(
        "newest level",
        () -> {
          compatibility.raiseIfUnderstoodBy(List.of(FIRST));
          return compatibility.level() == NEWEST;
        });
  }

  private static Compatibility of(ActorSystem<?> system) {
    return ReplicaHost.get(system).compatibility();
  }
}
