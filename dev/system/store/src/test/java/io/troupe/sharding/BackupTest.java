package io.troupe.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.samples.Accounts;
import io.troupe.testkit.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backup of a whole store, as docs/operate/backup.md describes it. */
class BackupTest {

  @Test
  @Tag("ci")
  void copies_of_all_nodes_that_were_made_while_all_were_stopped_bring_that_moment_back(
      @TempDir Path directory) throws IOException {
    Path data = directory.resolve("data");
    Path backup = directory.resolve("backup");
    try (TestCluster cluster = Clusters.withAccounts(data, 3, "")) {
      Accounts.deposit(cluster.system("node-1"), "anna", 5);
      cluster.nodes().forEach(cluster::stop);
      copy(data, backup);
      cluster.nodes().forEach(cluster::start);
      assertThat(Accounts.deposit(cluster.system("node-1"), "anna", 100)).isEqualTo(105);

      cluster.nodes().forEach(cluster::stop);
      Files.move(data, directory.resolve("mistaken"));
      copy(backup, data);
      cluster.nodes().forEach(cluster::start);

      assertThat(Accounts.deposit(cluster.system("node-1"), "anna", 1)).isEqualTo(6);
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }
}
