package io.troupe.persistence.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.StateDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A disk that takes no writes is no damage, blocks nobody for ever, and loses nothing that was
 * durable.
 */
@Tag("ci")
@Timeout(120)
@EnabledOnOs(OS.LINUX)
class FailingWritesTest {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"%06d.sst", "MANIFEST-%06d", "%06d.dbtmp"})
  void it_goes_on_after_the_disk_was_full(String names) throws IOException {
    try (StateDatabase database = openWithDurableSteps()) {
      fillDisk(names);
      assertUnavailable(database);
    }
    assertGoesOn();
  }

  @Test
  void it_goes_on_after_a_compaction_has_found_no_space() throws IOException {
    try (StateDatabase database = openWithDurableSteps()) {
      fillDisk("%06d.sst");
      assertThatThrownBy(() -> database.scrub(List.of(Steps.PREFIX)).toCompletableFuture().join())
          .cause()
          .isInstanceOf(JournalException.Unavailable.class)
          .hasMessageContaining("No space left");
    }
    assertGoesOn();
  }

  @Test
  void it_goes_on_after_its_directory_was_away() throws IOException {
    try (StateDatabase database = openWithDurableSteps()) {
      Files.move(directory.resolve("db"), directory.resolve("away"));
      assertUnavailable(database);
      assertThatThrownBy(database::verifyNext).isInstanceOf(IOException.class);
    }
    Files.move(directory.resolve("away"), directory.resolve("db"));
    assertGoesOn();
  }

  /** The next files of one kind lead to the device that answers each write with ENOSPC. */
  private void fillDisk(String names) throws IOException {
    for (int number = 1; number < 500; number++) {
      Path file = directory.resolve("db").resolve(String.format(Locale.ROOT, names, number));
      if (!Files.exists(file)) {
        Files.createSymbolicLink(file, Path.of("/dev/full"));
      }
    }
  }

  private StateDatabase openWithDurableSteps() throws IOException {
    StateDatabase database = Steps.open(directory, Steps.BUFFER_BYTES);
    Steps.write(database, 100);
    Steps.flush(database);
    return database;
  }

  private static void assertUnavailable(StateDatabase database) {
    assertThatThrownBy(
            () -> {
              Steps.write(database, 100_000);
              database.isDurable(database.mark());
            })
        .isInstanceOf(JournalException.Unavailable.class);
  }

  private void assertGoesOn() throws IOException {
    for (Path file : Steps.filesIn(directory)) {
      if (Files.isSymbolicLink(file)) {
        Files.delete(file);
      }
    }
    try (StateDatabase database = Steps.open(directory, Steps.BUFFER_BYTES)) {
      assertThat(Steps.assertWhole(database)).isGreaterThanOrEqualTo(100);
      Steps.write(database, 1_000);
      Steps.flush(database);
      assertThat(Steps.assertWhole(database)).isGreaterThanOrEqualTo(1_100);
    }
  }
}
