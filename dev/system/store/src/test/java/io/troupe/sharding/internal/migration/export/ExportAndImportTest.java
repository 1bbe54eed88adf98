package io.troupe.sharding.internal.migration.export;

import static io.troupe.sharding.internal.migration.export.TestStore.JOURNAL;
import static io.troupe.sharding.internal.migration.export.TestStore.await;
import static io.troupe.sharding.internal.migration.export.TestStore.done;
import static io.troupe.sharding.internal.migration.export.TestStore.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.AdminResult;
import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.Progress;
import io.troupe.sharding.internal.migration.copy.Copies;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.JobKind;
import io.troupe.sharding.internal.proto.store.Claim;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.plugin.ReplicatedReadJournal;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.persistence.state.javadsl.DurableStateUpdateStore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test has an entity type of its own in one store. */
@Tag("ci")
class ExportAndImportTest {
  private static final String STATES = "troupe.sharding.durable-state";
  private static final Consumer<Progress> UNSEEN = progress -> {};

  private static TestStore store;

  @TempDir private Path files;

  @BeforeAll
  static void start(@TempDir Path directory) {
    store = new TestStore(directory, "");
  }

  @AfterAll
  static void stop() {
    store.close();
  }

  private Path golden(String type) throws IOException {
    return Files.writeString(
        files.resolve("in.jsonl"),
        Files.readString(Path.of("../../../sharding/src/test/resources/golden/export-1.jsonl"))
            .replace("Cart", type));
  }

  private static List<String> withoutOffsets(Path file) throws IOException {
    return Files.readAllLines(file).stream()
        .skip(1) // the version
        .map(line -> line.replaceFirst("\"offset\":\"\\d+\",", ""))
        .map(line -> line.replaceAll("\"crc32c\":\\d+,", ""))
        .toList();
  }

  private static Copied counts(long ids, long events, long snapshots, long states) {
    return new Copied(ids, events, snapshots, states, new TreeMap<>(), 0, 0, 0, List.of());
  }

  @Test
  void what_was_imported_is_exported_again_and_a_second_import_adds_nothing() throws IOException {
    Path in = golden("Whole");
    Path out = files.resolve("out.jsonl");

    assertThat(done(store.admin().importFrom(in, UNSEEN))).isEqualTo(counts(3, 4, 2, 2));
    assertThat(done(store.admin().export(out, "Whole", UNSEEN))).isEqualTo(counts(3, 4, 2, 2));
    assertThat(withoutOffsets(out)).containsExactlyInAnyOrderElementsOf(withoutOffsets(in));
    assertThat(done(store.admin().importFrom(out, UNSEEN))).isEqualTo(counts(3, 0, 0, 0));
  }

  @Test
  void a_payload_that_a_tool_has_changed_is_refused() throws IOException {
    Path out = files.resolve("out.jsonl");
    done(store.admin().importFrom(golden("Exact"), UNSEEN));
    done(store.admin().export(out, "Exact", UNSEEN));
    Files.writeString(
        out, Files.readString(out).replace("Exact", "Round").replace(":1.50", ":1.5"));

    assertThat(refusal(store.admin().importFrom(out, UNSEEN))).contains("line ", "crc32c");
    assertThat(store.highest(JOURNAL, "Round|berta")).isZero();
  }

  @Test
  void an_import_leaves_erased_entities_out() throws IOException {
    Path in = golden("Erased");
    done(store.admin().importFrom(in, UNSEEN));
    for (String id : List.of("änna", "kept")) {
      assertThat(await(store.admin().erase("Erased", id, UNSEEN)))
          .isInstanceOf(AdminResult.Done.class);
    }

    Copied without = done(store.admin().importFrom(in, UNSEEN));
    assertThat(without.warnings()).singleElement().asString().contains("are left out: 2");
    assertThat(without.events() + without.snapshots() + without.states()).isZero();
    assertThat(store.highest(JOURNAL, "Erased|änna")).isZero();
  }

  @Test
  void entities_go_on_from_their_imported_numbers_and_revisions() throws IOException {
    done(store.admin().importFrom(golden("Next"), UNSEEN));

    assertThat(store.highest(JOURNAL, "Next|gone")).isEqualTo(9);
    store.write(JOURNAL, "Next|gone", 10, "back");
    assertThat(store.replay(JOURNAL, "Next|gone")).containsExactly("10:back");
    DurableStateUpdateStore<Object> states = store.states(STATES);
    assertThat(await(states.getObject("Next|kept")).value()).contains("seventh");
    await(states.upsertObject("Next|kept", 8, "eighth", ""));
    await(states.upsertObject("Next|dropped", 4, "fourth", ""));
  }

  @Test
  void ids_with_other_data_keep_it_and_the_others_are_imported() throws IOException {
    store.write(JOURNAL, "Taken|änna", 1, "own");
    store.write(JOURNAL, "Taken|gone", 1, "own");
    await(store.states(STATES).upsertObject("Taken|kept", 1, "own", ""));
    Claim.Builder elsewhere =
        Claim.newBuilder().setPersistenceId("Taken|berta").setClaim(1).setRun(1);
    await(
        await(StoreNode.get(store.kit().system()).shards().open())
            .of("Taken|berta")
            .write(Command.newBuilder().setClaim(elsewhere).build()));

    Copied copied = done(store.admin().importFrom(golden("Taken"), UNSEEN));

    assertThat(copied.refused()).containsOnlyKeys("Taken|änna", "Taken|gone", "Taken|kept");
    assertThat(copied.snapshots()).isZero();
    assertThat(store.replay(JOURNAL, "Taken|änna")).containsExactly("1:own");
    assertThat(store.replay(JOURNAL, "Taken|gone")).containsExactly("1:own");
    assertThat(await(store.states(STATES).getObject("Taken|kept")).value()).contains("own");
    assertThat(store.replay(JOURNAL, "Taken|berta")).containsExactly("1:");
  }

  @Test
  void an_id_with_another_event_under_the_same_number_is_refused() throws IOException {
    store.write(JOURNAL, "Twin|berta", 1, "own");

    assertThat(done(store.admin().importFrom(golden("Twin"), UNSEEN)).refused())
        .containsOnlyKeys("Twin|berta");
  }

  @Test
  void of_snapshots_with_one_number_the_last_is_imported() throws IOException {
    Path in = golden("Again");
    Files.writeString(in, Files.readString(in).replace("\"sequenceNr\":2,", "\"sequenceNr\":4,"));
    Path out = files.resolve("out.jsonl");

    assertThat(done(store.admin().importFrom(in, UNSEEN))).isEqualTo(counts(3, 4, 1, 2));
    done(store.admin().export(out, "Again", UNSEEN));
    assertThat(Files.readString(out)).contains("at 4").doesNotContain("at 2");
  }

  @Test
  void a_wrong_last_line_is_found_before_anything_is_written() throws IOException {
    Path in = golden("Wrong");
    Files.writeString(in, Files.readString(in).replace("\"states\":2", "\"states\":3"));

    assertThat(refusal(store.admin().importFrom(in, UNSEEN))).contains(in + ": line 14");
    assertThat(refusal(store.admin().export(files.resolve("out"), "Wrong", UNSEEN)))
        .contains("nothing is stored");
    assertThat(files.toFile().list()).containsExactly("in.jsonl");
  }

  private Copied importLines(String counts, String... lines) throws IOException {
    String text =
        "{'format':'troupe-export','version':1}\n%s\n{'kind':'end',%s,'states':0,'remembered':0}"
            .formatted(String.join("\n", lines), counts)
            .replace("REST", "'timestamp':1,'payload':{'serializer':20,'text':'a'}")
            .replace('\'', '"');
    return done(store.admin().importFrom(Files.writeString(files.resolve("lines"), text), UNSEEN));
  }

  @Test
  void snapshots_may_stand_before_their_history_and_a_later_file_may_have_deleted_events()
      throws IOException {
    importLines(
        "'histories':1,'events':1,'snapshots':0",
        "{'kind':'history','id':'Late|a','highest':1}",
        "{'kind':'event','id':'Late|a','sequenceNr':1,REST}");

    Copied later =
        importLines(
            "'histories':1,'events':1,'snapshots':2",
            "{'kind':'snapshot','id':'Late|a','sequenceNr':100,REST}",
            "{'kind':'snapshot','id':'Late|a','sequenceNr':50,REST}",
            "{'kind':'history','id':'Late|a','deletedTo':100,'highest':101}",
            "{'kind':'event','id':'Late|a','sequenceNr':101,REST}");

    assertThat(later).isEqualTo(counts(1, 1, 2, 0));
    assertThat(store.replay(JOURNAL, "Late|a")).containsExactly("101:a");
  }

  @Test
  void an_id_whose_snapshot_does_not_fit_gets_no_events_either() throws IOException {
    String event = "{'kind':'event','id':'Unfit|a','sequenceNr':%d,REST}";
    String snapshot = "{'kind':'snapshot','id':'Unfit|a','sequenceNr':1,%s}";
    importLines(
        "'histories':1,'events':1,'snapshots':1",
        "{'kind':'history','id':'Unfit|a','highest':1}",
        event.formatted(1),
        snapshot.formatted("REST"));

    Copied other =
        importLines(
            "'histories':1,'events':2,'snapshots':1",
            "{'kind':'history','id':'Unfit|a','highest':2}",
            event.formatted(1),
            event.formatted(2),
            snapshot.formatted("'timestamp':1,'payload':{'serializer':20,'text':'b'}"));

    assertThat(other.refused()).containsOnlyKeys("Unfit|a");
    assertThat(store.highest(JOURNAL, "Unfit|a")).isEqualTo(1);
  }

  /** Six ids of this type take turns, with 20 events each. All have the type as their tag. */
  private Path fileOfTurns(String type) throws IOException {
    List<String> lines = new ArrayList<>(List.of("{\"format\":\"troupe-export\",\"version\":1}"));
    for (int id = 0; id < 6; id++) {
      lines.add("{\"kind\":\"history\",\"id\":\"%s|%d\",\"highest\":100}".formatted(type, id));
      for (int number = 1; number <= 100; number++) {
        lines.add(
            ("{\"kind\":\"event\",\"id\":\"%s|%d\",\"sequenceNr\":%d,\"timestamp\":1,\"offset\":%d,"
                    + "\"tags\":[\"%1$s\"],\"payload\":{\"serializer\":20,\"text\":\"%s\"}}")
                .formatted(type, id, number, (number - 1) / 20 * 6 + id, "a".repeat(1_000)));
      }
    }
    lines.add(
        "{\"kind\":\"end\",\"histories\":6,\"events\":600,\"snapshots\":0,\"states\":0,\"remembered\":0}");
    return Files.write(files.resolve("in.jsonl"), lines);
  }

  private static List<String> inTurns(String type) {
    return IntStream.range(0, 600)
        .mapToObj(at -> type + "|" + at / 20 % 6 + ":" + (at / 120 * 20 + at % 20 + 1))
        .toList();
  }

  @Test
  void an_import_keeps_the_order_of_a_tag_across_shards() throws IOException {
    done(store.admin().importFrom(fileOfTurns("Turns"), UNSEEN));

    assertThat(store.tagged(ReplicatedReadJournal.IDENTIFIER, "Turns")).isEqualTo(inTurns("Turns"));
  }

  @Test
  void an_import_keeps_the_order_after_deleted_events_and_beside_a_shard_that_is_ahead()
      throws IOException {
    String lines =
        """
        {'kind':'history','id':'Cut|%1$d','deletedTo':4,'highest':5}
        {'kind':'event','id':'Cut|%1$d','sequenceNr':5,'offset':%1$d,'tags':['Cut'],REST}\
        """;
    store.write(JOURNAL, "Ahead|a", 1, "now");
    store.moveOffsetsAhead("Ahead|a");

    importLines(
        "'histories':30,'events':30,'snapshots':0",
        IntStream.range(0, 30).mapToObj(lines::formatted).toArray(String[]::new));

    assertThat(store.tagged(ReplicatedReadJournal.IDENTIFIER, "Cut"))
        .isEqualTo(IntStream.range(0, 30).mapToObj(at -> "Cut|" + at + ":5").toList());
  }

  @Test
  void an_interrupted_import_goes_on_in_the_order_of_its_file() throws IOException {
    Path in = fileOfTurns("Long");
    Consumer<Progress> interrupting =
        progress -> {
          if (progress.step().equals("writing events") && progress.done() > 0) {
            Waiting.until(
                "some are written",
                TestStore.TIMEOUT,
                () -> Optional.of(store.highest(JOURNAL, "Long|0")).filter(n -> n > 0));
            throw new IllegalStateException("interrupted");
          }
        };

    Job job = new Job(JobKind.COPY, "import", interrupting, Runnable::run);
    assertThat(
            job.call(
                () -> new Copies(store.kit().system()).importFrom(in, /* mayCall= */ false, job)))
        .isInstanceOf(AdminResult.Unknown.class);
    List<String> written = store.tagged(ReplicatedReadJournal.IDENTIFIER, "Long");
    assertThat(written).isEqualTo(inTurns("Long").subList(0, written.size()));
    assertThat(done(store.admin().importFrom(in, UNSEEN)).events()).isBetween(1L, 599L);
    assertThat(store.tagged(ReplicatedReadJournal.IDENTIFIER, "Long")).isEqualTo(inTurns("Long"));
  }

  @Test
  void one_entity_is_exported_alone_and_all_with_it() throws IOException {
    String large = "x".repeat(300_000);
    store.write(JOURNAL, "One|a", 1, large);
    store.write(JOURNAL, "One|a", 2, "small");
    store.write(JOURNAL, "One|ab", 1, "other");
    Path one = files.resolve("one");
    Path all = files.resolve("all");

    assertThat(done(store.admin().export(one, "One", "a", UNSEEN))).isEqualTo(counts(1, 2, 0, 0));
    done(store.admin().export(all, UNSEEN));

    assertThat(Files.readAllLines(all)).containsSequence(Files.readAllLines(one).subList(1, 4));
    assertThat(Files.readString(all)).contains("One|ab");
    Files.writeString(one, Files.readString(one).replace("One|", "Two|"));
    done(store.admin().importFrom(one, UNSEEN));
    assertThat(store.replay(JOURNAL, "Two|a")).containsExactly("1:" + large, "2:small");
  }

  @Test
  void a_file_appears_only_complete_and_replaces_none_and_one_job_runs_at_a_time()
      throws IOException {
    Path out = files.resolve("out.jsonl");
    CompletableFuture<Boolean> begun = new CompletableFuture<>();
    CompletableFuture<Boolean> goOn = new CompletableFuture<>();
    CompletionStage<AdminResult<Copied>> export =
        store
            .admin()
            .export(
                out,
                progress -> {
                  begun.complete(true);
                  await(goOn);
                });
    await(begun);

    assertThat(out).doesNotExist();
    assertThat(refusal(store.admin().importFrom(out, UNSEEN))).contains("wait for its end");
    Files.writeString(out, "precious");
    goOn.complete(true);

    assertThat(refusal(export)).contains("exists");
    assertThat(refusal(store.admin().export(out, UNSEEN))).contains("exists");
    assertThat(refusal(store.admin().export(out.resolve("below"), UNSEEN)))
        .contains("is no directory");
    assertThat(refusal(store.admin().importFrom(files.resolve("none"), UNSEEN)))
        .contains("does not exist");
    assertThat(out).hasContent("precious");
    assertThat(files.toFile().list()).containsExactly("out.jsonl");
  }
}
