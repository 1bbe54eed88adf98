package io.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.testkit.multijvm.Waiting;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator opens a view without an entity, by the command. */
class LeaveOutTest {
  @Test
  @Tag("full")
  void the_view_opens_and_names_the_entity_that_is_left_out(@TempDir Path directory) {
    try (NotesApplication node = NotesApplication.start(directory.resolve("data"), directory, "")) {
      node.add("anna", "one");
      Waiting.until("the view is ready", () -> node.run("views").out(), it -> it.contains("ready"));
      node.storeUnreadableEvent("Notes|sso|7");
      Waiting.until(
          "it is named", () -> node.run("views"), it -> it.toString().contains("Notes|sso|7"));

      assertThat(node.run("leave-out", "notes", "Notes", "sso|7").failed(2)).contains("--yes");
      assertThat(node.run("leave-out", "other", "Notes", "sso|7", "--yes").failed(1))
          .contains("no view");
      assertThat(node.run("leave-out", "notes", "Notes", "anna", "--yes").failed(1))
          .contains("does not wait");
      assertThat(node.run("leave-out", "notes", "Notes", "sso|7", "--yes").done())
          .contains("left Notes");

      assertThat(node.run("views", "notes").done()).contains("Notes|anna").doesNotContain("sso");
      assertThat(node.run("views").toString()).contains("ready", "left out: 1 (Notes|sso|7)");
    }
  }
}
