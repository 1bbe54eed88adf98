package io.troupe.cli;

import static io.troupe.testkit.multijvm.Waiting.get;
import static io.troupe.testkit.multijvm.Waiting.until;
import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.management.TroupeManagement;
import io.troupe.protocols.NodeId;
import io.troupe.rig.Rig;
import io.troupe.rig.samples.Accounts;
import io.troupe.sharding.AdminResult;
import io.troupe.sharding.ShardingAdmin;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The procedures of docs/operate/recovery.md for old copies of disks, on real nodes. */
@Tag("full")
class OldCopiesTest {
  private static final String A = "node-1";
  private static final String B = "node-2";
  private static final String C = "node-3";

  @TempDir private Path directory;
  private Rig cluster;

  @BeforeEach
  void start() {
    cluster = rig("cluster").start();
    Accounts.deposit(cluster.system(A), "anna", 100);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private Rig.Builder rig(String name) {
    return Rig.of(3, directory.resolve(name))
        .settings("troupe.sharding { shards = 2, leave-timeout = 0 }")
        .onStart(Accounts::init);
  }

  @Test
  void a_copy_that_meets_a_witness_counts_as_a_lost_disk() throws IOException {
    copyAndStart(C);
    depositFiveTimes();
    awaitWitness(A, C);
    cluster.kill(C);
    putBack(C);

    cluster.startUnready(C);

    awaitProblem(A, "node node-3 was started on a stale disk", "troupe nodes replace node-3");
    assertThat(troupe(A, "nodes", "admit", C, "--old-copy", "--yes").failed(1))
        .contains("no stale disk");
    troupe(A, "nodes", "replace", C).done();
    awaitNoProblems();
    cluster.kill(B);
    assertThat(Accounts.deposit(cluster.system(C), "anna", 1)).isEqualTo(106);
  }

  @Test
  @Tag("soak")
  void a_rejected_copy_lets_the_store_go_on_from_its_witness() throws IOException {
    assertThat(troupe(A, "nodes", "reject-copy", "--yes").failed(1))
        .contains("has set no replicas aside");
    letCopyVoteBeforeWitnessReturns();
    assertThat(troupe(A, "nodes", "reject-copy", "--yes").failed(1)).contains("stop them first");
    cluster.kill(B);
    cluster.kill(C);

    untilAsserted(() -> troupe(A, "nodes", "reject-copy", "--yes").done());
    cluster.kill(A);
    Files.move(cluster.directory(C), directory.resolve("rejected"));
    Files.move(directory.resolve("newest-of-" + C), cluster.directory(C));
    cluster.startUnready(A);
    cluster.startUnready(C);

    assertThat(Accounts.deposit(cluster.system(A), "anna", 1)).isEqualTo(106);
    assertThat(troupe(A, "status").out()).doesNotContain("aside", "may be lost");
  }

  private void letCopyVoteBeforeWitnessReturns() throws IOException {
    cluster.kill(B);
    copyAndStart(C);
    depositFiveTimes();
    awaitWitness(A, C);
    cluster.kill(A);
    cluster.kill(C);
    putBack(C);
    cluster.startUnready(B);
    cluster.startUnready(C);
    until("the two serve", () -> ShardingAdmin.get(cluster.system(B)).readiness().isYes());
    assertThat(Accounts.deposit(cluster.system(B), "anna", 1_000)).isEqualTo(1_100);

    cluster.startUnready(A);

    awaitProblem(B, "acknowledged writes may be lost: node node-3", "node-1 has set 3 replicas");
    awaitProblem(A, "acknowledged writes may be lost: node node-3", "node-1 has set 3 replicas");
    awaitProblem(
        B,
        "writes-may-be-lost (critical)",
        "replicas-set-aside (critical)",
        "docs/operate/findings.md#writes-may-be-lost");
    until(
        "the metric has the code",
        () -> metrics(B),
        text ->
            text.lines()
                .anyMatch(it ->
                    it.matches("troupe_health_findings.*writes-may-be-lost.*critical.* 1.0")));
  }

  @Test
  void a_witness_that_returns_late_keeps_its_events_aside() throws IOException {
    letCopyVoteBeforeWitnessReturns();
    assertThat(troupe(B, "nodes", "admit", C, "--old-copy").failed(2))
        .contains("without the acknowledged");
    troupe(B, "nodes", "admit", C, "--old-copy", "--yes").done();
    until(
        "the copy is admitted", () -> troupe(A, "status").out(), it -> !it.contains("may be lost"));
    cluster.kill(A);
    cluster.startUnready(A);
    awaitProblem(A, "node-1 has set 3 replicas");
    assertThat(troupe(A, "nodes", "reject-copy", "--yes").failed(1)).contains("was admitted");
    cluster.kill(A);
    Path aside = Files.move(cluster.directory(A), directory.resolve("aside"));
    cluster.startUnready(A, "troupe.sharding.bootstrap = command");
    awaitProblem(B, "troupe nodes replace node-1");
    troupe(B, "nodes", "replace", A).done();
    awaitNoProblems();
    assertThat(Accounts.balance(cluster.system(A), "anna")).isEqualTo(1_100);

    cluster.close();
    cluster = rig("apart").build();
    copy(aside, cluster.directory(A));
    Files.delete(cluster.directory(A).resolve("histories"));
    cluster.startUnready(A);
    awaitProblem(A, "node-2");
    troupe(A, "recover", "--yes").done();
    assertThat(Accounts.balance(cluster.system(A), "anna")).isEqualTo(105);
  }

  @Test
  void copies_of_nodes_that_were_stopped_one_after_the_other_raise_no_alarm() throws IOException {
    cluster.stop(C);
    depositFiveTimes();
    cluster.stop(B);
    cluster.stop(A);
    for (String node : cluster.nodes()) {
      copy(cluster.directory(node), copyOf(node));
    }
    cluster.startAll();
    depositFiveTimes();
    cluster.stopAll();
    for (String node : cluster.nodes()) {
      putBack(node);
    }

    cluster.startAll();

    awaitNoProblems();
    assertThat(Accounts.deposit(cluster.system(C), "anna", 1)).isEqualTo(106);
  }

  @Test
  void copies_of_all_nodes_from_different_moments_are_recovered_from_the_newest()
      throws IOException {
    startAllOnCopiesFromDifferentMoments();

    String all = cluster.nodes().stream().map(this::at).collect(Collectors.joining(","));
    assertThat(Ran.at(all, "recover", "--yes").done()).contains("node-3 continues 3 groups");
    awaitNoProblems();
    assertThat(Accounts.deposit(cluster.system(A), "anna", 1)).isEqualTo(111);
  }

  @Test
  void an_old_copy_that_is_recovered_after_the_other_nodes_follows_them() throws IOException {
    startAllOnCopiesFromDifferentMoments();
    List<NodeId> survivors = Stream.of(C, B, A).map(NodeId::new).toList();

    for (String node : List.of(C, B, A)) {
      assertThat(get(ShardingAdmin.get(cluster.system(node)).recover(survivors)))
          .isInstanceOfSatisfying(
              AdminResult.Done.class, done -> assertThat((List<?>) done.value()).hasSize(3));
    }

    awaitNoProblems();
    assertThat(Accounts.deposit(cluster.system(A), "anna", 1)).isEqualTo(111);
  }

  private void startAllOnCopiesFromDifferentMoments() throws IOException {
    for (String node : cluster.nodes()) {
      copyAndStart(node);
      cluster.awaitReady();
      depositFiveTimes();
      awaitWitness(C, node);
    }
    cluster.stopAll();
    for (String node : cluster.nodes()) {
      putBack(node);
    }
    List.of(C, B, A).forEach(cluster::startUnready);
    awaitProblem(
        C, "node-1 was started on a stale", "node-2 was started on a stale", "troupe recover");
  }

  /** The copy is that of a crash, as a snapshot of a volume is. */
  private void copyAndStart(String node) throws IOException {
    cluster.kill(node);
    copy(cluster.directory(node), copyOf(node));
    cluster.startUnready(node);
    until("it serves", () -> ShardingAdmin.get(cluster.system(node)).readiness().isYes());
  }

  /**
   * Waits until a file names a node's incarnation twice: as the latest, and as one with a count.
   */
  private void awaitWitness(String witness, String node) {
    String run = textOf(cluster.directory(node).resolve("incarnation")).substring(0, Long.BYTES);
    until(
        witness + " has stored a count of " + node,
        () -> textOf(cluster.directory(witness).resolve("histories")),
        histories -> histories.indexOf(run) < histories.lastIndexOf(run));
  }

  private static String textOf(Path file) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private void depositFiveTimes() {
    for (int i = 0; i < 5; i++) {
      Accounts.deposit(cluster.system(A), "anna", 1);
    }
  }

  private Path copyOf(String node) {
    return directory.resolve("copy-of-" + node);
  }

  private void putBack(String node) throws IOException {
    Files.move(cluster.directory(node), directory.resolve("newest-of-" + node));
    Files.move(copyOf(node), cluster.directory(node));
  }

  private static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(to.getParent());
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path path : paths.toList()) {
        Files.copy(path, to.resolve(from.relativize(path)));
      }
    }
  }

  private String at(String node) {
    return "127.0.0.1:"
        + get(TroupeManagement.get(cluster.system(node)).address()).orElseThrow().getPort();
  }

  private String metrics(String node) {
    try (InputStream in = URI.create("http://" + at(node) + "/metrics").toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Ran troupe(String node, String... arguments) {
    return Ran.at(at(node), arguments);
  }

  private void awaitProblem(String node, String... words) {
    until(
        "the status of " + node + " says " + List.of(words),
        () -> troupe(node, "status").out(),
        status -> Stream.of(words).allMatch(status::contains));
  }

  private void awaitNoProblems() {
    cluster.awaitReady();
    cluster.nodes().forEach(node -> awaitProblem(node, "no problems"));
  }
}
