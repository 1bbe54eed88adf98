package io.troupe.app.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node with a wrong setting is refused before it writes a file. */
class AppNodeTest {
  @TempDir private Path directory = Path.of("");

  /** Starts a node whose file has a setting in its line 3, and returns the refusal. */
  private String refusalOf(String setting) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("node.conf"),
            """
            include required(file("../conf/node-1.conf"))
            troupe.data-dir = "%s"
            %s
            troupe.app.http.port = 0
            pekko { remote.artery.canonical.port = 0, management.http.port = 0 }
            pekko.cluster.seed-nodes = []
            """
                .formatted(directory.resolve("data"), setting));
    return assertThatExceptionOfType(NodeStartException.class)
        .isThrownBy(() -> AppNode.start(ConfFile.load(file)).close())
        .actual()
        .getMessage();
  }

  @ParameterizedTest
  @CsvSource({
    "pekko.actor.provider, local",
    "pekko.actor.provider, remote",
    "troupe.raft.election-timeout, soon",
    "troupe.sharding.raft.election-timeout, soon",
    "troupe.groups.kv.raft.election-timeout, soon",
    "troupe.sharding.shards, 4",
    "troupe.gateway.lease, 1 ms",
    "troupe.management.max-connections, 1"
  })
  void a_wrong_value_is_named_with_its_file_and_line(String key, String value) throws IOException {
    assertThat(refusalOf(key + " = " + value))
        .contains(key.substring(key.lastIndexOf('.') + 1), "node.conf: 3");
    assertThat(directory.resolve("data")).doesNotExist();
  }

  @Test
  void a_directory_with_foreign_files_is_left_as_it_is() throws IOException {
    Path data = Files.createDirectory(directory.resolve("data"));
    Files.writeString(data.resolve("notes.txt"), "mine");
    Files.writeString(data.resolve("notes.tmp"), "mine too");

    assertThat(refusalOf("")).contains("is not empty");
    assertThat(data.toFile().list()).containsExactlyInAnyOrder("notes.txt", "notes.tmp");
  }
}
