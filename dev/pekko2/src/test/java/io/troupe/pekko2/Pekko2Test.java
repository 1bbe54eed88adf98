package io.troupe.pekko2;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.testkit.cluster.TestCluster;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import setups.Linkage;

/** The short check of each commit. */
class Pekko2Test {
  private static final List<String> CLASS_PATH =
      List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1));

  private static Stream<String> jars(String name) {
    return CLASS_PATH.stream().filter(it -> Path.of(it).getFileName().toString().matches(name));
  }

  @Test
  void troupe_calls_only_what_pekko_2_has() throws IOException {
    List<String> libraries = jars("troupe-(?!shaded|leveldb|testing).*[.]jar").toList();
    List<String> faults = new ArrayList<>();
    try (Linkage linkage = new Linkage(CLASS_PATH)) {
      for (String library : libraries) {
        faults.addAll(linkage.faultsOf(library));
      }
    }
    faults.removeIf(it -> it.matches(".*TroupeJoinDecider needs .*cluster[.]bootstrap[.].*"));

    assertThat(libraries).hasSize(8);
    assertThat(jars("pekko-(?!projection).*")).isNotEmpty().allMatch(it -> it.contains("_2.13-2."));
    assertThat(faults).as("docs/internals/architecture.md says what to call instead").isEmpty();
  }

  @Test
  void an_entity_recovers_from_its_snapshot_and_its_event_after_a_kill(@TempDir Path directory) {
    try (TestCluster cluster =
        TestCluster.in(directory)
            .size(1)
            .settings(Counter.SWITCHED)
            .onStart(Counter::init)
            .start()) {
      ActorSystem<?> first = cluster.system("node-1");
      assertThat(Stream.generate(() -> Counter.count(first, "a")).limit(3))
          .containsExactly(1, 2, 3);

      cluster.kill("node-1");

      assertThat(Counter.count(cluster.start("node-1"), "a")).isEqualTo(4);
    }
  }
}
