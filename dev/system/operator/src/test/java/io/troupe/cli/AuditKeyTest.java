package io.troupe.cli;

import static io.troupe.testkit.multijvm.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.management.Logged;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.spi.AuditHash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The key of the audit trail through an upgrade and a restore. */
@Tag("full")
class AuditKeyTest {
  private static final String LEVEL_7 = "troupe.compatibility.max-level = 7";
  private static final String OLD_LINE =
      """
      INFO {"time":"2030-01-31T10:00:00.120Z","node":"node-1","who":"token","from":"10.0.3.7",\
      "action":"erase","result":"done","job":"0123456789abcdef",%s"details":{"subject":"Notes"},\
      "entities":["%s","%<s"]}\
      """;

  @TempDir private Path directory;

  @Test
  void a_restored_store_finds_the_lines_of_an_erased_entity_and_another_store_does_not() {
    String target = directory.resolve("backups").toString();
    List<String> digests;
    try (var node = start("old", "")) {
      node.add("erased", "a note");
      digests = awaitStoreKey(node, "erased");
      node.run("erase", "Notes", "erased", "--yes").done();
      node.run("backup", "create", target).done();
      node.add("other", "for an increment");
      node.run("backup", "create", target).done();
    }
    assertThat(Logged.audit("node-1", "\"erase\"", "\"key\":\"store\"", digests.getFirst()))
        .isNotEmpty();

    try (var node = NotesApplication.awaitingCommand(directory.resolve("new"), directory, "")) {
      node.run("backup", "restore", target).done();
      assertThat(digestsOf(node, "erased")).startsWith(digests.getFirst());
    }
    try (var node = start("other", "")) {
      assertThat(awaitStoreKey(node, "erased")).doesNotContainAnyElementsOf(digests);
    }
  }

  @Test
  void lines_of_level_7_have_the_key_of_their_node_and_are_found_after_the_upgrade()
      throws IOException {
    try (var node = start("data", LEVEL_7)) {
      node.add("early", "a note");
      node.run("entity", "Notes", "early").done();
      assertThat(convert(node, "").failed(1)).contains("no key yet");
      assertThat(directory.resolve("copy")).doesNotExist();
    }

    try (var node = start("data", "")) {
      List<String> digests = awaitStoreKey(node, "early");

      assertThat(digests).hasSize(2);
      assertThat(Logged.audit("node-1", "\"key\":\"node\"", digests.getLast())).isNotEmpty();
      assertThat(Logged.audit("node-1", AuditHash.of("Notes|early"))).isEmpty();
    }
  }

  @Test
  void a_converted_log_has_no_plain_hash_and_its_lines_are_found() throws IOException {
    try (var node = start("data", "")) {
      String digest = awaitStoreKey(node, "anna").getFirst();
      String old = OLD_LINE.formatted("", AuditHash.of("Notes|anna")) + "\n";
      String keyed = OLD_LINE.formatted("\"key\":\"store\",", digest) + "\n";
      String other = "Grüße \"0123456789abcdef\"\n";

      String said = convert(node, (other + keyed + old).repeat(1500)).done();

      assertThat(said).contains("converted lines: 1500");
      assertThat(Files.readString(directory.resolve("copy")))
          .isEqualTo((other + keyed + keyed).repeat(1500));
      assertThat(convert(node, old).failed(5)).contains("FileAlreadyExists");
    }
  }

  private NotesApplication start(String name, String settings) {
    return NotesApplication.start(directory.resolve(name), directory, settings);
  }

  private Ran convert(NotesApplication node, String text) throws IOException {
    Path log = Files.writeString(directory.resolve("log"), text);
    return node.run("audit", "convert", log.toString(), directory.resolve("copy").toString());
  }

  private static List<String> awaitStoreKey(NotesApplication node, String id) {
    until(
        "the store has a key",
        () -> StoreNode.get(node.system()).ring().client().newestState().getAuditKey(),
        key -> !key.isEmpty());
    return digestsOf(node, id);
  }

  private static List<String> digestsOf(NotesApplication node, String id) {
    return node.run("audit", "digest", "Notes", id).done().lines().toList();
  }
}
