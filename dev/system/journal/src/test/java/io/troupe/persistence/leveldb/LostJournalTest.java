package io.troupe.persistence.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.Directories;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.commit.StoreDirectory;
import io.troupe.persistence.contract.JournalDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.pekko.persistence.JournalProtocol.WriteMessageFailure;
import org.apache.pekko.persistence.JournalProtocol.WriteMessageSuccess;
import org.apache.pekko.testkit.javadsl.TestKit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The directory of an open journal leaves its place. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it moves no directory with open files")
class LostJournalTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @TempDir Path directory;
  private Path files;
  private JournalDriver journal;
  private int written;

  @BeforeEach
  void open() {
    files = directory.resolve("data/journal");
    journal = new JournalDriver(Plugins.config(directory.resolve("data"), true));
    assertThat(journal.write("anna", "writer", 1, 3).of(WriteMessageSuccess.class)).hasSize(3);
  }

  @AfterEach
  void close() {
    journal.close();
  }

  @Test
  void a_deleted_journal_takes_no_writes_and_is_not_made_again() throws IOException {
    Directories.deleteAll(directory.resolve("data"));

    assertRefuses("was deleted or moved");
    assertThat(directory.resolve("data")).doesNotExist();
  }

  @Test
  void a_journal_does_not_go_on_with_a_copy_of_its_files() throws IOException {
    Path away = Files.move(files, directory.resolve("away"));
    try (Stream<Path> all = Files.walk(away)) {
      for (Path file : all.toList()) {
        Files.copy(file, files.resolve(away.relativize(file)));
      }
    }

    assertRefuses("was replaced");
  }

  @Test
  void a_journal_goes_on_when_its_directory_is_back() throws IOException {
    Path away = Files.move(files, directory.resolve("away"));
    assertRefuses("was deleted or moved");

    Files.move(away, files);

    eventually(() -> assertThat(writeNext()).isEmpty());
    assertThat(journal.replay("anna").numbers()).containsExactly(1L, 2L, 3L);
  }

  @Test
  void a_journal_whose_log_was_deleted_takes_no_writes() throws IOException {
    Directories.deleteAll(files.resolve("log"));

    eventually(() -> assertThat(writeNext()).isNotEmpty());
    assertThat(writeNext()).singleElement().isInstanceOf(JournalException.Damaged.class);
  }

  @Test
  void a_log_that_was_rotated_is_written_again() throws IOException {
    Path log = onlyLog();
    Files.delete(log);
    Files.createFile(log);

    eventually(() -> assertThat(writeNext()).isNotEmpty());
    eventually(() -> assertThat(writeNext()).isEmpty());
    assertThat(journal.replay("anna").numbers()).containsExactly(1L, 2L, 3L);
  }

  @Test
  void a_log_that_was_emptied_counts_as_missing_also_after_further_writes() throws IOException {
    assertThat(StoreDirectory.missingLog(files)).isEmpty();

    Path log = Files.write(onlyLog(), new byte[0]);

    assertThat(StoreDirectory.missingLog(files)).contains(log);
    writeNext();
    assertThat(StoreDirectory.missingLog(files)).contains(log);
  }

  private Path onlyLog() throws IOException {
    try (Stream<Path> logs = Files.list(files.resolve("log"))) {
      return logs.findAny().orElseThrow();
    }
  }

  /** The write after the first failure opens the journal again. */
  private void assertRefuses(String why) {
    eventually(() -> assertThat(writeNext()).isNotEmpty());
    assertThat(writeNext())
        .singleElement()
        .isInstanceOfSatisfying(
            JournalException.Unavailable.class,
            failure -> assertThat(failure).hasMessageContainingAll(files.toString(), why));
  }

  /** Returns the failures of a write. */
  private List<Throwable> writeNext() {
    return journal.write("id-" + written++, "writer", 1, 1).of(WriteMessageFailure.class).stream()
        .map(WriteMessageFailure::cause)
        .toList();
  }

  private void eventually(Runnable assertions) {
    new TestKit(journal.system())
        .awaitAssert(
            PATIENCE,
            () -> {
              assertions.run();
              return true;
            });
  }
}
