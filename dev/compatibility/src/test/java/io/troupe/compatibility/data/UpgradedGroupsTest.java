package io.troupe.compatibility.data;

import static io.troupe.compatibility.data.Groups.KEYS;
import static io.troupe.compatibility.data.Scenario.Engine.NATIVE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.actors.Outcome;
import io.troupe.actors.spi.Compatibility;
import io.troupe.app.kv.KvQuery;
import io.troupe.protocols.NodeId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Nodes with only groups and registers, which the latest release has left at level 1. */
@Tag("ci")
class UpgradedGroupsTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  /** At level 1, the stale disk and node 2 would be a majority without the last writes. */
  @Test
  void no_write_is_lost_to_a_stale_disk_after_the_upgrade() throws IOException {
    Release.LATEST.unpack(Scenario.GROUPS, NATIVE, directory);
    assertThat(Systems.levelOf(directory, 3)).isOne();
    try (Systems nodes = new Systems(directory, NATIVE, Groups.SETTINGS)) {
      Groups.Node first = Groups.start(nodes, 1);
      Groups.start(nodes, 2);
      Groups.awaitKey(Groups.start(nodes, 3).kv(), KEYS - 1);
      assertThat(List.of(1, 2, 3))
          .allMatch(node -> Systems.levelOf(directory, node) == Compatibility.OLDEST);
      nodes.stop(3);
      Release.copy(directory.resolve("node-3"), directory.resolve("stale"));
      Groups.Node third = Groups.start(nodes, 3);
      Groups.put(first.kv(), KEYS, KEYS + 1);
      Groups.awaitKey(third.kv(), KEYS);
      awaitCountOfThirdAtSecond();
      nodes.stop(2);
      Groups.put(first.kv(), KEYS + 1, KEYS + 10);
      nodes.stop(1);
      nodes.stop(3);

      Files.move(directory.resolve("node-3"), directory.resolve("lost"));
      Files.move(directory.resolve("stale"), directory.resolve("node-3"));
      Groups.Node second = Groups.start(nodes, 2);
      third = Groups.start(nodes, 3);
      assertThat(Systems.get(second.kv().read(new KvQuery.Get(Groups.key(KEYS + 9)))))
          .isNotInstanceOf(Outcome.Committed.class);

      first = Groups.start(nodes, 1);
      Groups.awaitKey(second.kv(), KEYS + 9);
      Systems.get(first.kv().renewMember(new NodeId("node-3")));
      Groups.awaitKey(third.kv(), KEYS + 9);
      Groups.checkGroups(third);
    }
  }

  /** The file then names the node's run twice: as its latest, and as one with a count. */
  private void awaitCountOfThirdAtSecond() {
    String run = textOf("node-3/incarnation").substring(0, Long.BYTES);
    Systems.await(
        "node 2 has stored a count of node 3",
        () -> {
          String histories = textOf("node-2/histories");
          return histories.indexOf(run) < histories.lastIndexOf(run);
        });
  }

  private String textOf(String file) {
    try {
      return Files.readString(directory.resolve(file), ISO_8859_1);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
