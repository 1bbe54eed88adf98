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

      assertThat(node.run("views", "leave-out", "notes", "Notes", "sso|7").failed(2))
          .contains("--yes");
      assertThat(node.run("views", "leave-out", "other", "Notes", "sso|7", "--yes").failed(1))
          .contains("no view");
      assertThat(node.run("views", "leave-out", "notes", "Notes", "anna", "--yes").failed(1))
          .contains("does not wait");
      assertThat(node.run("views", "leave-out", "notes", "Notes", "sso|7", "--yes").done())
          .contains("left Notes");

      assertThat(node.run("views", "notes").done()).contains("Notes|anna").doesNotContain("sso");
      assertThat(node.run("views").toString()).contains("ready", "left out: 1 (Notes|sso|7)");
    }
  }

  @Test
  @Tag("full")
  void an_export_names_its_entities_that_are_left_out(@TempDir Path directory) {
    try (NotesApplication node = NotesApplication.start(directory.resolve("data"), directory, "")) {
      node.add("anna", "one");
      node.add("carl", "one");
      node.run("backup", "create", directory.resolve("backups").toString()).done();
      node.run("erase", "Notes", "carl", "--yes").done();
      node.storeUnreadableEvent("Notes|ben");
      Waiting.until(
          "it is named", () -> node.run("views"), it -> it.toString().contains("Notes|ben"));
      node.run("views", "leave-out", "notes", "Notes", "ben", "--yes").done();

      Ran all = node.run("export", directory.resolve("all").toString());
      Ran anna =
          node.run(
              "export",
              directory.resolve("anna").toString(),
              "--type",
              "Notes",
              "--entity",
              "anna");

      all.done();
      assertThat(all.toString()).contains("Notes|ben", "[notes]", "troupe views leave-out");
      anna.done();
      assertThat(anna.toString()).doesNotContain("leave-out");
    }
  }
}
