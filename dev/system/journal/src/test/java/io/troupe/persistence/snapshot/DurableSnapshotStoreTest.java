package io.troupe.persistence.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.troupe.persistence.contract.SnapshotStoreContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotProtocol;
import org.junit.jupiter.api.Test;

/** The contract, and what this store promises beyond it. */
class DurableSnapshotStoreTest extends SnapshotStoreContract {
  @Override
  protected boolean deletesNothingAfterFailedSave() {
    return true;
  }

  @Override
  protected Config config(Path files) {
    return ConfigFactory.parseString(
        """
        pekko.persistence.snapshot-store.plugin = troupe.persistence.leveldb.snapshot-store
        pekko.loggers = ["org.apache.pekko.event.slf4j.Slf4jLogger"]
        troupe.persistence.leveldb.snapshot-store.dir = "%s"
        """
            .formatted(files));
  }

  private List<Path> filesNewestFirst() throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve(SnapshotDirectory.encode(id)))) {
      return files
          .filter(file -> file.toString().endsWith(".snapshot"))
          .sorted(java.util.Comparator.reverseOrder())
          .toList();
    }
  }

  private static void damage(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
  }

  /** With other names, the snapshots that exist would not be found. */
  @Test
  void the_directories_of_snapshots_keep_their_names() {
    assertThat(SnapshotDirectory.encode("Account|anna_1-2")).isEqualTo("id-Account%7canna_1-2");
    assertThat(SnapshotDirectory.encode("a.b *é")).isEqualTo("id-a%2eb%20%2a%c3%a9");
    assertThat(SnapshotDirectory.encode("x".repeat(200)))
        .startsWith("id-" + "x".repeat(97) + "~")
        .hasSize(165);
  }

  /** The actor may have deleted the events up to 20, and would then recover without them. */
  @Test
  void an_older_snapshot_takes_the_place_of_a_damaged_one_only_when_that_is_removed()
      throws IOException {
    save(id, 10, "ten");
    save(id, 20, "twenty");
    Path newest = filesNewestFirst().getFirst();

    damage(newest);

    assertThat(loadAnswer(id, LATEST))
        .isInstanceOfSatisfying(
            SnapshotProtocol.LoadSnapshotFailed.class,
            failed ->
                assertThat(failed.cause()).hasMessageContaining(newest.getFileName().toString()));
    Files.delete(newest);
    assertThat(load(id, LATEST)).containsExactly("ten");
  }

  @Test
  void when_all_snapshots_are_damaged_loading_fails_and_names_the_file() throws IOException {
    save(id, 10, "ten");
    Path file = filesNewestFirst().get(0);

    damage(file);

    assertThat(loadAnswer(id, LATEST))
        .isInstanceOfSatisfying(
            SnapshotProtocol.LoadSnapshotFailed.class,
            failed ->
                assertThat(failed.cause()).hasMessageContaining(file.getFileName().toString()));
  }

  @Test
  void ids_of_any_length_and_content_have_names_of_their_own() {
    String longId = "long/".repeat(100);
    save(longId + "1", 1, "one");
    save(longId + "2", 1, "two");
    save("..", 1, "dots");

    assertThat(load(longId + "1", LATEST)).containsExactly("one");
    assertThat(load(longId + "2", LATEST)).containsExactly("two");
    assertThat(load("..", LATEST)).containsExactly("dots");
  }

  @Test
  void a_state_that_cannot_be_serialized_fails_and_leaves_no_file() throws IOException {
    save(id, 10, "ten");

    Object answer =
        ask(new SnapshotProtocol.SaveSnapshot(new SnapshotMetadata(id, 20, 0), new Object()));

    assertThat(answer).isInstanceOf(org.apache.pekko.persistence.SaveSnapshotFailure.class);
    assertThat(filesNewestFirst()).singleElement().asString().contains("000010");
    assertThat(load(id, LATEST)).containsExactly("ten");
  }
}
