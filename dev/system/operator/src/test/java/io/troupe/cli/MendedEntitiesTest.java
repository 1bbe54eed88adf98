package io.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.management.Logged;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that find failing entities, and that show the mended ones. */
@Tag("ci")
class MendedEntitiesTest {
  @TempDir private static Path directory;
  private static NotesApplication node;

  @BeforeAll
  static void start() {
    node = NotesApplication.start(directory.resolve("data"), directory, "");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void a_mended_entity_has_a_mark_and_is_listed() {
    node.add("anna", "good", "bad", "worse");
    node.add("bob", "good");

    node.run("mend", "Notes", "anna", "--to-event", "1", "--yes", "--even-if-written").done();

    String mark = "to event 1; its state is based on the repair at event 3";
    assertThat(node.run("entity", "Notes", "anna").done()).contains("repaired: " + mark);
    assertThat(node.run("entity", "Notes", "bob").done()).doesNotContain("repaired");
    assertThat(node.run("entities", "Notes", "--mended").done().lines())
        .containsExactly("anna: " + mark);
  }

  @Test
  void the_audit_line_of_a_refused_mend_says_so() {
    node.add("carl", "good");

    node.run("mend", "Notes", "carl", "--to-event", "7777", "--yes").failed(1);

    assertThat(Logged.audit("node-1", "to event 7777"))
        .map(line -> line.replaceFirst(".*\"result\":\"([^\"]+).*", "$1"))
        .containsExactly("begun", "refused");
  }

  @Test
  void a_search_writes_the_entities_that_sleep_and_cannot_recover_to_a_new_file() {
    node.storeUnreadableEvent("Notes|Smith, \"John\"");
    String file = directory.resolve("failing.txt").toString();
    String[] search = {"entities", "Notes", "--failing", "--try-all", "--write-ids", file};

    Ran searched = node.run(search);

    assertThat(searched.exitCode()).isZero();
    assertThat(searched.err()).contains("than Notes|ID were not tried");
    assertThat(searched.out())
        .contains("cannot recover: 1 of", "Smith, \"John\": at event 1", "failing.txt: 1");

    assertThat(node.run("mend", "Notes", "--ids", file, "--to-event", "0", "--plan").out())
        .contains("Notes 'Smith, \"John\"'");
    assertThat(node.run(search).failed(2)).contains("exists");
    Ran none = node.run("entities", "Nothing");
    assertThat(none.exitCode()).isZero();
    assertThat(none.out()).isEmpty();
    assertThat(none.err()).contains("Nothing|ID");
    assertThat(
            node.run("mend", "Notes", "anna", "--to-event", "1", "--taken-back", "3,2").failed(1))
        .contains("rising order");
    assertThat(node.run("entities", "Notes", "--try-all").failed(2)).contains("--failing");
    assertThat(node.run("entities", "Nothing", "--failing", "--try-all").failed(1))
        .contains("check the name");
  }
}
