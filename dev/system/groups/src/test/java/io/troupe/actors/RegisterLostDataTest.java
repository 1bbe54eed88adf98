package io.troupe.actors;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.RegisterOutcome.Committed;
import io.troupe.testkit.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.pekko.actor.testkit.typed.javadsl.LoggingTestKit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member of registers loses its disk, and with it what it promised and accepted. */
@Tag("ci")
class RegisterLostDataTest {
  private static final String CONFIG =
      """
      pekko.actor.provider = remote
      pekko.actor.testkit.typed.filter-leeway = 20s
      troupe.registers.seats.members = [node-1, node-2, node-3]
      """;

  @TempDir Path directory;

  @Test
  void p5_a_member_that_lost_its_disk_makes_no_quorum() throws IOException {
    String timeout = "troupe.paxos.request-timeout = 1s";
    try (TestCluster cluster = TestCluster.in(directory).settings(CONFIG + timeout).start()) {
      ReplicatedRegister<String> first = begin(cluster);
      cluster.stop("node-3");
      cluster.stop("node-2");
      LostDataTest.delete(cluster.directory("node-3"));

      cluster.start("node-3");
      ReplicatedRegister<String> third = register(cluster, "node-3");

      assertThat(get(first.write("12A", "bob"))).isNotInstanceOf(Committed.class);
      assertThat(get(third.write("12A", "bob"))).isNotInstanceOf(Committed.class);
    }
  }

  @Test
  void a_member_that_lost_its_disk_learns_from_the_others_and_counts_again() throws IOException {
    String timeout = "troupe.paxos.request-timeout = 30s";
    try (TestCluster cluster = TestCluster.in(directory).settings(CONFIG + timeout).start()) {
      ReplicatedRegister<String> first = begin(cluster);
      cluster.stop("node-3");
      assertThat(get(first.write("12A", "bob"))).isInstanceOf(Committed.class);
      LostDataTest.delete(cluster.directory("node-3"));
      cluster.start("node-3");

      ReplicatedRegister<String> third =
          LoggingTestKit.warn("the acceptor on node node-3 had lost its stored state")
              .withCheckExcess(false)
              .expect(cluster.system("node-3"), () -> register(cluster, "node-3"));
      cluster.stop("node-2");

      assertThat(get(third.read("12A")))
          .isEqualTo(new Committed<>(Optional.of("bob"), Optional.of("bob")));
      until("write", () -> get(first.write("12A", "cid")) instanceof Committed);
    }
  }

  private static ReplicatedRegister<String> begin(TestCluster cluster) {
    ReplicatedRegister<String> first = register(cluster, "node-1");
    register(cluster, "node-2");
    register(cluster, "node-3");
    until("beginning", () -> get(first.write("12A", "ann")) instanceof Committed);
    return first;
  }

  private static ReplicatedRegister<String> register(TestCluster cluster, String node) {
    return Troupe.get(cluster.system(node)).register(RegisterSpec.of("seats", Codec.utf8()));
  }
}
