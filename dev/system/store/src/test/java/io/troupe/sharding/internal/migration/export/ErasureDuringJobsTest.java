package io.troupe.sharding.internal.migration.export;

import static io.troupe.rig.Jobs.done;
import static io.troupe.sharding.internal.migration.export.TestStore.JOURNAL;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.sharding.EventCopy.Copied;
import io.troupe.sharding.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** I112: anna is erased after a job has read her data, and before it has written them. */
@Tag("full")
class ErasureDuringJobsTest {
  private static final String OTHER_JOURNAL = "pekko.persistence.journal.inmem";

  private final CompletableFuture<Boolean> isErased = new CompletableFuture<>();
  private @TempDir Path directory;
  private TestStore store;

  @BeforeEach
  void start() {
    store = new TestStore(directory, "");
    store.write(JOURNAL, "Cart|anna", 1, "tea");
    store.write(JOURNAL, "Cart|ben", 1, "milk");
  }

  @AfterEach
  void stop() {
    store.close();
    assertThat(isErased).as("the job has reached the step of the erasure").isCompleted();
  }

  /**
   * Holds the job up at its first step of a kind, until the shards have erased her. The cleaning of
   * the nodes' files waits for the job's cut.
   */
  private Consumer<Progress> erasingAt(Predicate<Progress> step) {
    return now -> {
      if (step.test(now) && !isErased.isDone()) {
        var _ = store.admin().erase("Cart", "anna", this::noteErased);
        TestStore.await(isErased);
      }
    };
  }

  private void noteErased(Progress erasure) {
    if (erasure.step().startsWith("nodes that have removed")) {
      isErased.complete(true);
    }
  }

  private static boolean hasReadAll(Progress now) {
    return now.step().equals("reading shards") && now.done() == now.total();
  }

  @Test
  void an_export_leaves_her_out() {
    Path file = directory.resolve("all.jsonl");

    done(store.admin().export(file, erasingAt(ErasureDuringJobsTest::hasReadAll)));

    assertThat(file).content().contains("ben").doesNotContain("anna");
  }

  @Test
  void an_export_of_tables_leaves_her_out() throws IOException {
    Path tables = directory.resolve("tables");

    done(store.admin().exportTables(tables, erasingAt(ErasureDuringJobsTest::hasReadAll)));

    StringBuilder all = new StringBuilder();
    try (Stream<Path> files = Files.walk(tables)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        all.append(Files.readString(file));
      }
    }
    assertThat(all).contains("milk").doesNotContain("anna");
  }

  @Test
  void a_copy_into_another_plugin_leaves_her_out() {
    Consumer<Progress> erasing = erasingAt(ErasureDuringJobsTest::hasReadAll);

    done(
        store
            .admin()
            .copyTo(Optional.of(OTHER_JOURNAL), Optional.empty(), Optional.empty(), erasing));

    assertThat(store.replay(OTHER_JOURNAL, "Cart|ben")).containsExactly("1:milk");
    assertThat(store.replay(OTHER_JOURNAL, "Cart|anna")).isEmpty();
  }

  @Test
  void an_import_leaves_her_out() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("in.jsonl"),
            """
            {"format":"troupe-export","version":1}
            {"kind":"state","id":"Cart|anna","revision":7,"timestamp":1,"tag":"","payload":{"serializer":20,"text":"hers"}}
            {"kind":"state","id":"Cart|cleo","revision":7,"timestamp":1,"tag":"","payload":{"serializer":20,"text":"kept"}}
            {"kind":"remembered","type":"Cart","entityId":"anna"}
            {"kind":"end","histories":0,"events":0,"snapshots":0,"states":2,"remembered":1}
            """);

    Copied copied =
        done(store.admin().importFrom(file, erasingAt(now -> now.step().startsWith("writing"))));

    Path after = directory.resolve("after.jsonl");
    done(store.admin().export(after, now -> {}));
    assertThat(after).content().contains("cleo").doesNotContain("anna");
    assertThat(copied.refused()).isEmpty();
    assertThat(copied.warnings()).singleElement().asString().contains("are left out: 1");
  }
}
