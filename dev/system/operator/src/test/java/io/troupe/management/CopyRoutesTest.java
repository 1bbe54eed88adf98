package io.troupe.management;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.troupe.management.ManagementClient.Answer;
import io.troupe.rig.Rig;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Copies from and to other plugins, asked for over HTTP. */
@Tag("ci")
class CopyRoutesTest {
  private static final String EMBEDDED = "troupe.persistence.leveldb";

  private static Rig cluster;
  private static ManagementClient node;
  private static Path directory;

  @BeforeAll
  static void start(@TempDir Path temporary) {
    directory = temporary;
    cluster = nodeWithJournalIn("outside");
    node = new ManagementClient(cluster.system());
  }

  private static Rig nodeWithJournalIn(String place) {
    return ManagedStores.alone(
            """
            troupe.management.locations = ["%1$s/allowed"]
            troupe.persistence.leveldb.journal.dir = "%1$s/%2$s/journal"
            troupe.persistence.leveldb.snapshot-store.dir = "%1$s/allowed/../outside/snapshots"
            pekko.persistence.journal.leveldb.dir = "%1$s/outside/leveldb"
            pekko.persistence.journal.leveldb-shared.store.dir = "%1$s/outside/shared"
            pekko.persistence.snapshot-store.local.dir = "%1$s/outside/local"
            pekko.persistence.journal.proxy.target-journal-plugin = pekko.persistence.journal.inmem
            renamed.class = org.apache.pekko.persistence.journal.inmem.InmemJournal
            """
                .formatted(directory, place))
        .start();
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static Answer post(String route, String json) {
    return node.post("/troupe/" + route, json.replace('\'', '"'));
  }

  @ParameterizedTest
  @CsvSource({
    "journal, pekko.persistence.journal.inmem",
    "journal, renamed",
    "journal, pekko.persistence.journal.proxy",
    "snapshotStore, pekko.persistence.no-snapshot-store"
  })
  void a_plugin_that_keeps_nothing_is_no_target(String field, String plugin) {
    post("copy", "{'%s':'%s'}".formatted(field, plugin)).assertRefused(400, "keeps nothing");
  }

  @ParameterizedTest
  @CsvSource({
    "journal, troupe.persistence.leveldb.journal",
    "journal, pekko.persistence.journal.leveldb",
    "journal, pekko.persistence.journal.leveldb-shared",
    "snapshotStore, troupe.persistence.leveldb.snapshot-store",
    "snapshotStore, pekko.persistence.snapshot-store.local",
    "stateStore, troupe.persistence.leveldb.durable-state"
  })
  void a_plugin_with_files_outside_the_locations_is_not_opened(String field, String plugin) {
    String named = "'%s':'%s'".formatted(field, plugin);
    String journal = field.equals("journal") ? "" : ",'journal':'other'";

    post("copy", "{" + named + "}").assertRefused(403, "troupe.management.locations");
    post("copy-from", "{" + named + journal + "}").assertRefused(403, ".dir, and " + directory);
    assertThat(directory.resolve("outside")).doesNotExist();
  }

  @Test
  void a_read_journal_does_not_open_files_outside_the_locations() {
    post("copy-from", "{'journal':'other','readJournal':'" + EMBEDDED + ".query'}")
        .assertRefused(403, EMBEDDED + ".journal.dir");
  }

  @Test
  void a_source_needs_a_journal_or_a_state_store_that_exists() {
    post("copy-from", "{'snapshotStore':'s'}").assertRefused(400, "stateStore");
    post("copy-from", "{'journal':'j','tags':'a'}").assertRefused(400, "a list of texts");
    post("copy-from", "{'journal':'j','types':[]}").assertRefused(400, "one or more types");
    post("copy", "{'journal':'j','types':['A|a']}").assertRefused(400, "before the |");

    JsonNode job = copyFrom(node, "{'journal':'no such: journal','tags':[]}");

    assertThat(job.get("state").asText()).as("%s", job).isEqualTo("refused");
    assertThat(job.get("message").asText()).contains("no such: journal");
  }

  @Test
  void only_the_newest_list_of_ids_is_kept() {
    String old = post("copy-from/ids", "{'ids':['a']}").json().get("idList").asText();
    String list = post("copy-from/ids", "{'ids':['b']}").json().get("idList").asText();

    Answer added = post("copy-from/ids", "{'idList':'%s','ids':['c']}".formatted(list));

    assertThat(added.json().get("ids").asInt()).isEqualTo(2);
    post("copy-from", "{'journal':'j','idList':'%s'}".formatted(old))
        .assertRefused(409, "send the ids again");
  }

  @Test
  @Tag("full")
  void events_move_out_with_offsets_for_projections_and_in_with_their_tags() {
    String journal = "'journal':'" + EMBEDDED + ".journal'";
    try (Rig own = nodeWithJournalIn("allowed")) {
      ManagementClient first = new ManagementClient(own.system());
      Notes.add(first, "Notes|anna", "one", "two");

      JsonNode out = first.job("/troupe/copy", ("{" + journal + "}").replace('\'', '"'));

      assertThat(out.at("/result/events").asInt()).as("%s", out).isEqualTo(2);
      assertThat(out.at("/result/offsets/notes").asText()).as("%s", out).matches("[0-9]+");
    }
    try (Rig own = nodeWithJournalIn("allowed")) {
      ManagementClient next = new ManagementClient(own.system());
      JsonNode in = copyFrom(next, "{" + journal + ",'tags':['notes']}");
      JsonNode again = copyFrom(next, "{" + journal + ",'tags':['notes']}");

      assertThat(in.at("/result/events").asInt()).as("%s", in).isEqualTo(2);
      assertThat(again.at("/result/events").asText()).as("%s", again).isEqualTo("0");
      assertThat(next.get("/troupe/entity/events?type=Notes&id=anna").json().at("/events/1/tags"))
          .hasToString("[\"notes\"]");
    }
  }

  private static JsonNode copyFrom(ManagementClient target, String json) {
    return target.job("/troupe/copy-from", json.replace('\'', '"'));
  }
}
