package io.troupe.cli;

import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.troupe.sharding.spi.ProjectionFeed;
import io.troupe.sharding.spi.StoredProjections;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The commands against the management port of a real application. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
class RealNodeTest {
  private Path directory;
  private Path files;
  private NotesApplication node;

  @BeforeAll
  void start(@TempDir Path temporary) throws IOException {
    directory = temporary;
    files = Files.createDirectory(directory.resolve("my files"));
    node = NotesApplication.start(directory.resolve("data"), files, "");
    node.add("anna", "one", "two", "three");
  }

  @AfterAll
  void stop() {
    node.close();
  }

  @Test
  void the_status_shows_nodes_and_groups() {
    assertThat(node.run("status").done()).containsPattern("node-1 +unnamed +1 +2 ");
    assertThat(node.run("status", "--json").done()).contains("\"notCounting\"");
    assertThat(node.run("group", "status").done()).containsPattern("shard-1 .*node-1");
    assertThat(node.run("recover").done()).contains("nothing to recover");
  }

  @Test
  void a_projection_is_listed_divided_paused_resumed_and_reset() {
    new StoredProjections(node.system()).ranges("mail", 1).toCompletableFuture().join();

    assertThat(node.run("projection", "ranges", "mail", "2").done()).contains("0-511, 512-1023");
    assertThat(node.run("projection", "pause", "mail").done()).contains("paused mail");
    node.run("projection", "resume", "mail", "--worker", "0-511").done();
    assertThat(node.run("projection", "reset", "mail").failed(2)).contains("--yes");
    assertThat(node.run("projection", "reset", "mail", "--to", "x").failed(2)).contains("number");
    node.run("projection", "reset", "mail", "--worker", "0-511", "--to", "77", "--yes").done();

    assertThat(node.run("projection", "list").done())
        .containsPattern("mail +0-511 +stopped +- +77 ")
        .containsPattern("mail +512-1023 +paused +- +- ");
    assertThat(node.run("projection", "pause", "post").failed(1)).contains("No projection");
  }

  @Test
  void a_failing_projection_is_listed_with_its_next_event_and_the_offset_that_skips_it() {
    new StoredProjections(node.system())
        .slot("stuck", "all")
        .claim(Optional.of(new ProjectionFeed(false, "Notes", 0, 1023, false)), () -> false)
        .thenCompose(it -> it.release(Optional.empty(), Optional.of(new ArithmeticException())))
        .toCompletableFuture()
        .join();

    Waiting.untilAsserted(() ->
        assertThat(node.run("projection", "list").done())
            .contains("failing: java.lang.ArithmeticException", "before number 1 of Notes|anna")
            .containsPattern("--worker all --to [0-9]+"));
    Waiting.untilAsserted(() ->
        assertThat(node.run("status").done()).contains("Workers of projections that fail: 1"));
    node.run("status", "--check").failed(1);
  }

  @Test
  void what_cannot_be_done_is_refused_with_the_reason() {
    assertThat(node.run("nodes", "drain", "node-1").failed(1)).contains("cannot be drained");
    assertThat(node.run("nodes", "replace", "node-9").failed(1)).contains("no node node-9");
    assertThat(node.run("nodes", "can-stop", "node-1").failed(1)).contains("must not be stopped");
    assertThat(node.run("export", directory + "/elsewhere").failed(1)).contains("locations");
    assertThat(Ran.at(node.address(), "entity", "Notes", "anna").failed(1))
        .contains("--token-file");
  }

  @Test
  @Tag("full")
  void a_mend_shows_its_plan_needs_a_yes_names_what_it_refuses_and_is_undone() throws IOException {
    try (NotesApplication own = NotesApplication.start(directory.resolve("mended"), files, "")) {
      own.add("anna", "good", "bad", "worse");
      String ids =
          Files.writeString(directory.resolve("ids.txt"), "Notes|anna\nnobody\n").toString();

      assertThat(own.run("mend", "Notes", "--all", "--to-event", "1", "--plan").done())
          .contains("before  worse", "after   good", "1 to repair");
      assertThat(own.run("mend", "Notes", "anna", "--to-event", "1").failed(2)).contains("--yes");
      assertThat(own.run("mend", "Notes", "anna", "--drop-snapshots").failed(2))
          .contains("--since");
      assertThat(
              own.run(
                      "mend",
                      "Notes",
                      "anna",
                      "--from-backup",
                      directory + "/other",
                      "--backup",
                      "x")
                  .failed(1))
          .contains("locations");
      Ran mended = own.run("mend", "Notes", "--ids", ids, "--to-event", "1", "--yes");

      assertThat(mended.failed(1)).contains("1 repaired, 0 unchanged, 1 refused");
      assertThat(mended.out()).contains("'nobody' is refused");
      assertThat(own.run("mend", "Notes", "anna", "--undo", "--yes").done())
          .contains("before  good", "after   worse", "1 repaired");
    }
  }

  @Test
  void an_entity_shows_its_last_events_or_those_from_a_number() {
    assertThat(node.run("entity", "Notes", "anna", "--limit", "2").done())
        .contains("Notes|anna: shard", "node-1 leads", "two", "three")
        .doesNotContain("one");
    assertThat(
            node.run("entity", "--persistence-id", "Notes|anna", "--from", "1", "--limit", "1")
                .done())
        .contains("one", "more with --from 2")
        .doesNotContain("three");
    assertThat(node.run("entity", "Notes", "nobody").failed(1)).contains("nothing is stored");
  }

  @Test
  void views_and_entities_are_listed_in_pages_and_stay_text() throws IOException {
    node.add("v1", "same\u001b[2J");
    node.add("v2", "same\u001b[2J");
    String first = node.run("views", "notes", "--prefix", "same\u001b[2J", "--limit", "1").done();
    String cursor = first.substring(first.indexOf("--after ") + 8).strip();

    assertThat(first).contains("Notes|v1", "same\\u001b[2J, 8").matches("[ -~\n]*");
    assertThat(
            node.run("views", "notes", "--prefix", "[\"same\\u001b[2J\", 8]", "--after", cursor)
                .done())
        .contains("Notes|v2")
        .doesNotContain("Notes|v1", "--after");
    assertThat(node.run("views").done()).containsPattern("notes +Notes +\\d+ +ready");
    assertThat(node.run("entities", "Notes").done().lines())
        .containsSubsequence("anna", "v1", "v2");
    assertThat(node.run("views", "none").err()).contains("No shard keeps a view");
    assertThat(node.run("views", "notes", "--after", "x").err()).contains("is damaged");
    assertThat(node.run("views", "notes", "--prefix", "[1.5]").err()).contains("prefix is invalid");
    assertThat(node.run("views", "notes", "--limit", "0").err()).contains("from 1 to 250");
  }

  @Test
  void ids_and_events_stay_text() throws IOException {
    String id = "@pom.xml &+/%?\u001b[2Jü";
    String text = "\u001b]0;title\u0007\r\n\u009b31m\u202e";
    node.add(id, text);

    String shown = node.run("entity", "Notes", id).done();
    String json = node.run("entity", "Notes", id, "--json").done();

    assertThat(shown).contains("@pom.xml &+/%?\\u001b[2Jü", "\\u001b]0;title\\u0007");
    assertThat(shown + json).matches("[ -~ü\n]*");
    assertThat(new ObjectMapper().readTree(json).at("/events/0/payload/text").asText())
        .isEqualTo(text);
  }

  @Test
  void a_stuck_send_is_found_without_its_entity_and_dropped_and_stays_text() throws IOException {
    String id = "@carl\u001b[2J";
    node.add(id, "mail one\u0007", "mail two");

    String stuck = until("it fails", () -> node.run("deliveries").out(), it -> it.contains("Mail"));
    String entity = node.run("entity", "Notes", id).done();
    List<String> numbers =
        new ObjectMapper()
            .readTree(node.run("entity", "Notes", id, "--json").done())
            .findValuesAsText("number");

    assertThat(stuck)
        .contains(numbers.get(0) + " of Notes|@carl\\u001b[2J: outbox message to Mail|@carl")
        .contains("command: mail one\\u0007", "last failure: the type Mail is not started")
        .doesNotContain("mail two");
    assertThat(entity).contains("wait: 2 shown\n", numbers.get(1) + ": outbox message to Mail|");
    assertThat(stuck + entity).matches("[ -~\n]*");
    assertThat(node.run("entity", "Notes", id, "--limit", "1").done()).contains("higher --limit");
    assertThat(node.run("deliveries", "drop", "Notes", id, numbers.get(0)).failed(2))
        .contains("--yes");
    assertThat(node.run("deliveries", "drop", "Notes", id, "one", "--yes").failed(2))
        .contains("NUMBER");
    assertThat(node.run("deliveries", "drop", "Notes", id, "1", "--yes").failed(1))
        .contains("no outbox message or timer with the number 1");
    for (String number : numbers) {
      assertThat(node.run("deliveries", "drop", "Notes", id, number, "--yes").done())
          .contains("dropped", "may still take effect");
    }
    assertThat(node.run("deliveries").done()).contains("no outbox message or timer");
  }

  @Test
  @Tag("full")
  void a_copy_leaves_a_waiting_send_behind_only_if_it_is_told_to() {
    String journal = "troupe.persistence.leveldb.journal";
    String settings = "%s.dir = \"%s\"".formatted(journal, files.resolve("left"));
    try (NotesApplication own =
        NotesApplication.start(directory.resolve("copied"), files, settings)) {
      own.add("dora", "mail one");
      assertThat(own.run("copy", "--journal", journal).failed(1))
          .contains("1 outbox message and 0 timers");

      Ran copy = own.run("copy", "--journal", journal, "--leave-sends-and-timers");

      assertThat(copy.exitCode()).as("%s", copy).isZero();
      assertThat(copy.out() + copy.err()).contains("events 1", "left behind: 1 outbox message");
    }
  }

  @Test
  @Tag("full")
  void entities_move_to_another_journal_and_from_there_into_a_new_cluster() throws IOException {
    String journal = "troupe.persistence.leveldb.journal";
    String snapshots = "troupe.persistence.leveldb.snapshot-store";
    String settings =
        "%s.dir = \"%s\", %s.dir = \"%s\""
            .formatted(journal, files.resolve("events"), snapshots, files.resolve("snapshots"));
    Path ids = directory.resolve("ids.txt");
    Files.writeString(ids, "Notes|emil\r\n");
    try (NotesApplication first =
        NotesApplication.start(directory.resolve("first"), files, settings)) {
      first.add("emil", "one", "two", "three");
      first.run("copy", "--journal", journal, "--snapshot-store", snapshots).done();
    }
    try (NotesApplication next =
        NotesApplication.start(directory.resolve("second"), files, settings)) {
      String[] copy = {
        "copy", "--from", journal, "--snapshot-store", snapshots, "--no-tags", "--ids", "" + ids
      };

      Ran ran = next.run(copy);

      assertThat(ran.done()).contains("ids 1, events 3, snapshots 1");
      assertThat(next.run("entity", "Notes", "emil").done()).contains("three", "newest snapshot");
      assertThat(next.run(copy).done()).contains("events 0");
    }
  }

  @Test
  void an_entity_is_exported_and_imported() {
    Path file = files.resolve("ben.jsonl");
    node.add("ben", "a text");

    assertThat(node.run("export", file.toString(), "--type", "Notes", "--entity", "ben").done())
        .contains("events 1");
    try (NotesApplication next = NotesApplication.start(directory.resolve("other"), files, "")) {
      next.run("import", file.toString()).done();

      assertThat(next.run("entity", "Notes", "ben").done()).contains("a text");
      assertThat(next.run("jobs").done()).containsPattern("import .* done");
    }
  }

  @Test
  void a_backup_is_listed_and_verified_without_pekko_and_restored() throws Exception {
    String target = files.resolve("backups").toString();
    JarClasses jar = new JarClasses();
    jar.run("backup", "list", target).failed(1);
    jar.run("backup", "verify", target).failed(1);

    node.run("backup", "create", target).done();

    Path interrupted = Files.createDirectory(Path.of(target, "1-1"));
    Files.createFile(interrupted.resolve("000000000-0123456789abcdef-0.piece"));
    assertThat(jar.run("backup", "list", target).done()).contains("full", "1-1.0 has pieces");
    assertThat(jar.run("backup", "verify", target).done()).contains("intact", "1-1.0 has pieces");
    try (NotesApplication next =
        NotesApplication.awaitingCommand(directory.resolve("next"), files, "")) {
      next.run("backup", "restore", target, "--before", "2001-01-01 10:00+01:00").failed(1);
      next.run("backup", "restore", target).done();
      assertThat(next.run("entity", "Notes", "anna").done())
          .contains("one", "three", "newest snapshot");
    }

    try (Stream<Path> all = Files.walk(Path.of(target))) {
      Path largest =
          all.filter(Files::isRegularFile)
              .max(Comparator.comparingLong(it -> it.toFile().length()))
              .orElseThrow();
      Files.write(largest, new byte[(int) Files.size(largest)]);
    }
    jar.run("backup", "verify", target).failed(1);
  }
}
