package io.troupe.actors;

import static io.troupe.testkit.multijvm.Waiting.until;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.spi.Duplicate;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A fourth process has the id of node-3. The simulator's {@code DuplicateIdTest} has a store. */
@Tag("full")
class DuplicateNodeTest {
  private static final NodeId ID = new NodeId("node-3");
  private static final String NEW_ADDRESS = "pekko.remote.artery.canonical.port = 0";

  @TempDir Path directory;
  private LedgerCluster cluster;

  @BeforeEach
  void start_three_of_four_nodes() {
    String voters = "troupe.groups.ledger.voters = [node-1, node-2, node-3]";
    cluster = LedgerCluster.build(directory, 4, voters);
    List.of("node-1", "node-2", "node-3").forEach(cluster::start);
    cluster.writeUntilCommitted("node-3", "+a");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void the_member_returns_at_a_new_address_beside_an_empty_process() {
    cluster.start("node-4", "troupe.node-id = node-3");
    requireNamed();

    cluster.stop("node-3");
    cluster.start("node-3", NEW_ADDRESS);

    requireNamed();
    requireMemberVotes();
  }

  @Test
  void the_member_returns_beside_a_copy_of_its_directory() throws IOException {
    cluster.stop("node-3");
    Path original = cluster.directory("node-3");
    Path copy = directory.resolve("copy");
    try (Stream<Path> files = Files.walk(original)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(original.relativize(file)));
      }
    }
    cluster.start("node-3");
    cluster.writeUntilCommitted("node-3", "+b");
    cluster.start("node-4", "troupe { node-id = node-3, data-dir = \"%s\" }".formatted(copy));
    requireNamed();

    cluster.stop("node-3");
    cluster.start("node-3");

    requireMemberVotes();
  }

  @Test
  void a_member_does_not_stop_for_a_guest_that_has_started_earlier() {
    cluster.stop("node-3");
    cluster.startGuest("node-4", ID, directory.resolve("guest"));

    cluster.start("node-3");

    until("the guest's stop", () -> host("node-4").asDuplicate().isPresent());
    requireMemberVotes();
  }

  private void requireNamed() {
    Duplicate second = new Duplicate(ID, address("node-4"), address("node-3"));
    for (String node : List.of("node-1", "node-2")) {
      untilAsserted(() -> assertThat(host(node).duplicates()).containsExactly(second));
    }
    assertThat(host("node-4").asDuplicate()).isPresent();
  }

  private void requireMemberVotes() {
    cluster.stop("node-2");
    cluster.writeUntilCommitted("node-1", "+c");
    assertThat(cluster.read("node-3", "all")).startsWith("+a").endsWith("+c");
    assertThat(host("node-3").asDuplicate()).isEmpty();
  }

  private ReplicaHost host(String node) {
    return ReplicaHost.get(cluster.system(node));
  }

  private String address(String node) {
    return cluster.system(node).address().toString();
  }
}
