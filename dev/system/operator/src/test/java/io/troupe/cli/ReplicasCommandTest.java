package io.troupe.cli;

import static io.troupe.testkit.multijvm.Waiting.untilAsserted;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code troupe replicas} against one real node, which was founded for three replicas. */
@Tag("ci")
class ReplicasCommandTest {
  @Test
  void the_number_is_shown_lowered_after_a_confirmation_and_not_raised_without_nodes(
      @TempDir Path directory) {
    try (NotesApplication node =
        NotesApplication.start(
            directory.resolve("data"), directory, "troupe.sharding.replicas = 3")) {
      node.add("anna", "one");
      assertThat(node.run("replicas").done()).contains("3 replicas; 0 of 2 shards");
      assertThat(node.run("replicas", "3").done()).contains("too few nodes", "has 1 replica");
      assertThat(node.run("replicas", "0").failed(2)).contains("at least one");
      assertThat(node.run("replicas", "8").failed(1)).contains("from 1 to 7");
      assertThat(node.run("replicas", "1").failed(2)).contains("loses data", "--yes");

      node.run("replicas", "1", "--yes").done();

      untilAsserted(() -> assertThat(node.run("replicas").done()).contains("1 replica; 2 of 2"));
      untilAsserted(
          () -> assertThat(node.run("replicas", "3").failed(1)).contains("start or admit 2 more"));
    }
  }
}
