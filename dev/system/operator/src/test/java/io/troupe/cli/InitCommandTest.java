package io.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One configuration serves the first start, a restart, and the restore after a disaster. */
class InitCommandTest {
  @Test
  @Tag("ci")
  void init_begins_a_store_once_and_a_restore_begins_the_next(@TempDir Path directory)
      throws IOException {
    Path files = Files.createDirectory(directory.resolve("files"));
    String target = files.resolve("backups").toString();
    try (NotesApplication node =
        NotesApplication.awaitingCommand(directory.resolve("old"), files, "")) {
      awaitAdvice(node);
      assertThat(node.run("init").done()).contains("the store has begun");
      node.add("anna", "before the disaster");
      assertThat(node.run("init").failed(1)).contains("has a store already");
      node.run("backup", "create", target).done();
    }

    try (NotesApplication node =
        NotesApplication.awaitingCommand(directory.resolve("new"), files, "")) {
      awaitAdvice(node);
      node.run("backup", "restore", files.resolve("misspelt").toString()).failed(1);
      awaitAdvice(node);
      node.run("backup", "restore", target).done();
      assertThat(node.run("entity", "Notes", "anna").done()).contains("before the disaster");
    }

    try (NotesApplication node =
        NotesApplication.awaitingCommand(directory.resolve("new"), files, "")) {
      node.add("anna", "after a restart");
      assertThat(node.run("init").failed(1))
          .contains("has a store already", "nothing is to be done");
    }
  }

  private static void awaitAdvice(NotesApplication node) {
    Waiting.until(
        "the status names both commands",
        () -> node.run("status").toString(),
        status -> status.contains("troupe init") && status.contains("troupe backup restore"));
  }
}
