package io.troupe.persistence.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.persistence.Directories;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.contract.FileTexts;
import io.troupe.persistence.database.Manifest;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateDatabase.Changes;
import io.troupe.persistence.database.StateOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Damage is reported or harmless. It never gives a wrong value, an absent key or an earlier state.
 */
@Tag("ci")
class DamagedFilesTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final int FLIPS = Integer.getInteger("tests.damages", 60);
  private static final int STEPS = 40;
  private static final byte[] ALL = {};

  @TempDir Path directory;
  private final Random random = new Random(SEED);
  private final Map<Path, byte[]> original = new TreeMap<>();

  @BeforeEach
  void writeTables() throws IOException {
    System.out.println("-Dseed=" + SEED);
    for (int table = 0; table < 2; table++) {
      try (StateDatabase database = open()) {
        Steps.write(database, STEPS / 2);
        Steps.flush(database);
      }
    }
    for (Path file : Steps.filesIn(directory)) {
      original.put(file, Files.readAllBytes(file));
    }
  }

  @Test
  void each_flipped_bit_of_a_table_is_found_while_it_is_open_and_afterwards() throws IOException {
    for (int flip = 0; flip < FLIPS; flip++) {
      Path table = Steps.tablesIn(directory).get(flip % 2); // the families take turns
      int size = original.get(table).length;
      int fromEnd =
          List.of(size, 1_500, 53).get(flip % 3); // anywhere, behind the entries, the footer
      try (StateDatabase database = open()) {
        flip(table, size - 1 - random.nextInt(fromEnd));
        isWholeUnlessReported(database);
        assertThatThrownBy(() -> verifyAll(database))
            .isInstanceOf(JournalException.Damaged.class)
            .hasMessageContaining(table.getFileName() + " is damaged");
      }
      opensWholeUnlessReported();
      assertRebuiltUnlessReported();
      restore();
    }
  }

  private void assertRebuiltUnlessReported() throws IOException {
    try {
      assertThat(StateDirectory.verify(directory, ALL)).as("files are sound").isFalse();
    } catch (JournalException.Damaged reported) {
      return;
    }
    StateDirectory.rebuild(
        directory, "old", List.of(ALL), StateOptions.ofBuffer(Steps.BUFFER_BYTES));
    assertThat(StateDirectory.verify(directory, ALL)).isTrue();
    assertThat(opensWholeUnlessReported()).isTrue();
    Directories.deleteAll(directory.resolve("old"));
  }

  @Test
  void each_altered_byte_of_the_manifest_is_reported_and_no_table_is_deleted() throws IOException {
    Path manifest = Manifest.fileOf(directory.resolve("db"));
    for (int at = 0; at < original.get(manifest).length; at++) {
      flip(manifest, at);
      assertThat(opensWholeUnlessReported()).as("opens with byte %d altered", at).isFalse();
    }
    assertThat(original.keySet()).allMatch(Files::exists);
  }

  @Test
  void any_file_may_be_missing_or_cut_or_altered() throws IOException {
    for (Path file : original.keySet()) {
      byte[] bytes = original.get(file);
      Files.delete(file);
      assertOpeningAndVerifyingAgree(file);
      if (bytes.length > 0) {
        for (int length : new int[] {0, bytes.length - 1}) {
          Files.write(file, Arrays.copyOf(bytes, length));
          assertOpeningAndVerifyingAgree(file);
        }
        flip(file, random.nextInt(bytes.length));
        opensWholeUnlessReported();
        restore();
      }
    }
  }

  private void assertOpeningAndVerifyingAgree(Path file) throws IOException {
    List<Path> tables = Steps.tablesIn(directory);
    if (!opensWholeUnlessReported()) {
      assertThatThrownBy(() -> StateDirectory.verify(directory, ALL), "%s", file)
          .isInstanceOf(JournalException.Damaged.class);
    }
    assertThat(tables).allMatch(Files::exists);
    restore();
  }

  @Test
  void a_missing_table_that_was_merged_spares_the_prefixes_outside_its_range() throws IOException {
    byte[] other = {'z', 1};
    try (StateDatabase database = open()) {
      database.scrub(List.of(Steps.PREFIX, Steps.EVENTS)).toCompletableFuture().join();
      database.write(new Changes().put(other, other));
      Steps.flush(database);
    }
    List<Path> ofRows = new ArrayList<>(Steps.tablesIn(directory));
    ofRows.removeAll(FileTexts.filesWith("events", directory)); // a table names its family
    Files.delete(Collections.max(ofRows, Comparator.comparingLong(it -> it.toFile().length())));

    assertThatThrownBy(() -> StateDirectory.verify(directory, Steps.PREFIX))
        .isInstanceOf(JournalException.Damaged.class);
    StateDirectory.rebuild(
        directory, "old", List.of(new byte[] {'z'}), StateOptions.ofBuffer(Steps.BUFFER_BYTES));

    try (StateDatabase database = open()) {
      assertThat(database.get(other)).contains(ByteBuffer.wrap(other));
    }
  }

  /** Reading a directory fails as reading a bad sector does, with an error of the system. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void a_table_that_vanishes_or_cannot_be_read_on_a_disk_that_works_is_damaged()
      throws IOException {
    Path table = Steps.tablesIn(directory).get(0);
    try (StateDatabase database = open()) {
      Files.delete(table);
      assertThatThrownBy(() -> verifyAll(database))
          .hasMessageContaining(table.getFileName() + " is missing");
      verifyAll(database); // the rest of this round
      Files.createDirectories(table.resolve("gives the directory a size"));
      assertThatThrownBy(() -> verifyAll(database)).isInstanceOf(JournalException.Damaged.class);
    }
    assertThat(opensWholeUnlessReported()).isFalse();
  }

  private StateDatabase open() throws IOException {
    return Steps.open(directory, Steps.BUFFER_BYTES);
  }

  private boolean opensWholeUnlessReported() throws IOException {
    try (StateDatabase database = open()) {
      return isWholeUnlessReported(database);
    } catch (JournalException.Damaged reported) {
      return false;
    }
  }

  private static boolean isWholeUnlessReported(StateDatabase database) {
    try {
      assertThat(Steps.assertWhole(database)).isEqualTo(STEPS);
      return true;
    } catch (JournalException.Damaged reported) {
      return false;
    }
  }

  private static void verifyAll(StateDatabase database) throws IOException {
    while (database.verifyNext() > 0) {}
  }

  private void flip(Path file, int at) throws IOException {
    byte[] bytes = original.get(file).clone();
    bytes[at] ^= (byte) (1 << random.nextInt(8));
    Files.write(file, bytes, StandardOpenOption.WRITE);
  }

  private void restore() throws IOException {
    for (Path file : Steps.filesIn(directory)) {
      Files.delete(file);
    }
    for (Path file : original.keySet()) {
      Files.write(file, original.get(file));
    }
  }
}
