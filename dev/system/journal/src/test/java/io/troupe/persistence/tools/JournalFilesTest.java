package io.troupe.persistence.tools;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.troupe.persistence.DataDirectory;
import io.troupe.persistence.DataDirectoryException;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.ProgressListener;
import io.troupe.persistence.commit.StoreDirectory;
import io.troupe.persistence.contract.JournalDriver;
import io.troupe.persistence.leveldb.Plugins;
import io.troupe.persistence.tools.JournalFiles.Dumped;
import io.troupe.persistence.tools.JournalFiles.IdStatistics;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pekko.persistence.JournalProtocol.WriteMessageSuccess;
import org.apache.pekko.persistence.journal.Tagged;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator can do with a journal that no process uses. */
class JournalFilesTest {
  private static final String WRITER = "11111111-2222-3333-4444-555555555555";
  private static final String SETTING = "troupe.persistence.leveldb.journal.dir";
  private static final ProgressListener UNSEEN = (done, total) -> {};

  @TempDir static Path template;
  @TempDir Path directory;
  private Path journal = Path.of("");

  /** "a": 1 to 5 with tags, the first two deleted; "b": 1 to 3; "gone": all deleted. */
  @BeforeAll
  static void fill() {
    try (JournalDriver driver = new JournalDriver(Plugins.config(template, true))) {
      for (int i = 1; i <= 5; i++) {
        driver.write(
            JournalDriver.atomic("a", WRITER, i, new Tagged("a-" + i, Set.of("red", "t" + i))));
      }
      driver.write("b", WRITER, 1, 3);
      driver.write("gone", WRITER, 1, 4);
      driver.delete("a", 2);
      driver.delete("gone", 4);
    }
  }

  @BeforeEach
  void copy() throws IOException {
    journal = directory.resolve("journal");
    Path original = template.resolve("journal");
    try (Stream<Path> files = Files.walk(original)) {
      for (Path file : files.toList()) {
        Files.copy(file, journal.resolve(original.relativize(file)));
      }
    }
  }

  private List<String> problems() throws IOException {
    try (JournalFiles files = JournalFiles.open(journal)) {
      return files.verify(UNSEEN);
    }
  }

  private static List<Dumped> dump(Path journal, String id) throws IOException {
    List<Dumped> events = new ArrayList<>();
    try (JournalFiles files = JournalFiles.open(journal)) {
      files.dump(id, 1, Long.MAX_VALUE, events::add);
    }
    return events;
  }

  private byte[] export() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (JournalFiles files = JournalFiles.open(journal)) {
      assertThat(files.exportTo(out, UNSEEN)).isEqualTo(6);
    }
    return out.toByteArray();
  }

  @Test
  void statistics_tell_what_each_id_holds() throws IOException {
    try (JournalFiles files = JournalFiles.open(journal)) {
      assertThat(files.statistics(UNSEEN))
          .containsExactly(
              new IdStatistics("a", 3, 9, 3, 5, 2),
              new IdStatistics("b", 3, 9, 1, 3, 0),
              new IdStatistics("gone", 0, 0, 0, 4, 4));
    }
  }

  @Test
  void a_sound_journal_has_no_problems() throws IOException {
    assertThat(problems()).isEmpty();
  }

  @Test
  void an_event_can_be_looked_at() throws IOException {
    List<Dumped> events = dump(journal, "a");

    assertThat(events).extracting(Dumped::sequenceNr).containsExactly(3L, 4L, 5L);
    assertThat(UTF_8.decode(events.get(0).bytes()).toString()).isEqualTo("a-3");
    assertThat(events.get(0).tags()).containsExactlyInAnyOrder("red", "t3");
    assertThat(dump(journal, "nobody")).isEmpty();
  }

  @Test
  void an_imported_journal_is_the_same_and_goes_on_where_the_other_ended() throws IOException {
    Path other = directory.resolve("other/journal");

    assertThat(JournalFiles.importFrom(new ByteArrayInputStream(export()), other, UNSEEN))
        .isEqualTo(6);

    try (JournalFiles original = JournalFiles.open(journal);
        JournalFiles copy = JournalFiles.open(other)) {
      assertThat(copy.verify(UNSEEN)).isEmpty();
      assertThat(copy.statistics(UNSEEN)).isEqualTo(original.statistics(UNSEEN));
    }
    assertThat(dump(other, "a")).isEqualTo(dump(journal, "a"));
    try (JournalDriver driver =
        new JournalDriver(Plugins.config(directory.resolve("other"), false))) {
      assertThat(driver.replay("gone").highest()).isEqualTo(4);
      assertThat(driver.write("gone", WRITER, 5, 5).of(WriteMessageSuccess.class)).hasSize(1);
      driver.write(JournalDriver.atomic("c", WRITER, 1, new Tagged("c-1", Set.of("red"))));
    }
    assertThat(problemsOf(other)).isEmpty();
  }

  private static List<String> problemsOf(Path journal) throws IOException {
    try (JournalFiles files = JournalFiles.open(journal)) {
      return files.verify(UNSEEN);
    }
  }

  @Test
  void an_export_that_was_cut_off_or_altered_makes_no_journal() throws IOException {
    byte[] good = export();
    for (int length = 0; length < good.length; length += 53) {
      refused(Arrays.copyOf(good, length));
    }
    IntStream.range(0, good.length)
        .filter(at -> at % 37 == 0)
        .forEach(at -> {
          byte[] altered = good.clone();
          altered[at] ^= 4;
          refused(altered);
        });
  }

  private void refused(byte[] export) {
    Path other = directory.resolve("other");
    assertThatExceptionOfType(JournalException.Damaged.class)
        .isThrownBy(() -> JournalFiles.importFrom(new ByteArrayInputStream(export), other, UNSEEN))
        .withMessageContaining("export");
    assertThat(directory.toFile().list()).containsExactly("journal");
  }

  @Test
  void an_import_overwrites_nothing() throws IOException {
    byte[] export = export();

    assertThatExceptionOfType(DataDirectoryException.class)
        .isThrownBy(
            () -> JournalFiles.importFrom(new ByteArrayInputStream(export), journal, UNSEEN))
        .withMessageContaining(journal + " is not empty");
    assertThat(problems()).isEmpty();
  }

  @Test
  void an_import_that_is_under_way_is_not_disturbed_by_another_to_the_same_place()
      throws IOException {
    byte[] export = export();
    Path other = directory.resolve("other");

    try (DataDirectory first =
        DataDirectory.open(directory.resolve("other.importing"), StoreDirectory.OWNER)) {
      assertThatExceptionOfType(DataDirectoryException.class)
          .isThrownBy(
              () -> JournalFiles.importFrom(new ByteArrayInputStream(export), other, UNSEEN))
          .withMessageContaining(first.path() + " is needed as a temporary directory")
          .withMessageContaining("in use by");
    }
    assertThat(JournalFiles.importFrom(new ByteArrayInputStream(export), other, UNSEEN))
        .isEqualTo(6);
  }

  @Test
  void a_directory_without_a_journal_stays_as_it_is() {
    Path missing = directory.resolve("missing");

    refusedToOpen(missing, "there is no directory " + missing);
    assertThat(missing).doesNotExist();
    refusedToOpen(directory, "no journal in " + directory, "name that");
    assertThat(directory.toFile().list()).containsExactly("journal");
  }

  @Test
  void what_is_no_journal_is_told_for_what_it_is() throws IOException {
    Path file = Files.createFile(directory.resolve("file"));
    Path empty = Files.createDirectory(directory.resolve("empty"));
    Path other = Files.createDirectory(directory.resolve("leveldb"));
    Files.createFile(other.resolve("CURRENT"));

    refusedToOpen(file, file + " is a file");
    refusedToOpen(empty, "no journal in " + empty, SETTING);
    refusedToOpen(journal.resolve("db"), "name the directory above it");
    refusedToOpen(other, "convert it, with Migration.run");
    assertThat(empty).isEmptyDirectory();
  }

  @Test
  void half_a_journal_is_told_for_what_it_is() throws IOException {
    Files.createFile(journal.resolve(StoreDirectory.UNFINISHED));

    refusedToOpen(journal, journal + " is an incomplete journal", "run that again");
  }

  private static void refusedToOpen(Path path, String... why) {
    assertThatExceptionOfType(DataDirectoryException.class)
        .isThrownBy(() -> JournalFiles.open(path).close())
        .withMessageContainingAll(why);
  }

  @Test
  void a_journal_in_use_is_left_alone() throws IOException {
    try (JournalFiles open = JournalFiles.open(journal)) {
      assertThatExceptionOfType(DataDirectoryException.class)
          .isThrownBy(() -> JournalFiles.open(journal))
          .withMessageContaining("in use");
      assertThat(open.verify(UNSEEN)).isEmpty();
    }
  }
}
