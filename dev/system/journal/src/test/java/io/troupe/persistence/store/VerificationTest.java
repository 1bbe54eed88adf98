package io.troupe.persistence.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.ProgressListener;
import io.troupe.persistence.commit.JournalSettings;
import io.troupe.persistence.commit.StoreDirectory;
import io.troupe.persistence.contract.JournalDriver;
import io.troupe.persistence.database.CheckedValue;
import io.troupe.persistence.database.Database;
import io.troupe.persistence.database.Puts;
import io.troupe.persistence.leveldb.Plugins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.pekko.persistence.journal.Tagged;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What is missing or altered in a journal's database is found when all of it is read. */
class VerificationTest {
  private static final String WRITER = "11111111-2222-3333-4444-555555555555";
  private static final ProgressListener UNSEEN = (done, total) -> {};

  @TempDir static Path template;
  @TempDir Path directory;
  private Path journal = Path.of("");

  /** "a": 1 to 5 with tags, the first two deleted; "b": 1 to 3. */
  @BeforeAll
  static void fill() {
    try (JournalDriver driver = new JournalDriver(Plugins.config(template, true))) {
      for (int i = 1; i <= 5; i++) {
        driver.write(
            JournalDriver.atomic("a", WRITER, i, new Tagged("a-" + i, Set.of("red", "t" + i))));
      }
      driver.write("b", WRITER, 1, 3);
      driver.delete("a", 2);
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
    try (JournalReader reader = JournalReader.open(JournalSettings.of(journal))) {
      return reader.verify(UNSEEN);
    }
  }

  /** Something that a disk, or a bug, may have done to the database. */
  record Harm(String finding, BiConsumer<Database, Puts> change) {
    @Override
    public String toString() {
      return finding;
    }
  }

  static Stream<Harm> harms() {
    byte[] event = Keys.event(1, 4);
    byte[] tag = Keys.tagged("red", 4);
    return Stream.of(
        new Harm("event a / 5: event 4 before it is missing", (db, puts) -> puts.delete(event)),
        new Harm("event a / 4 is missing, but has the tag red", (db, puts) -> puts.delete(event)),
        new Harm(
            "event a / 4: has a wrong checksum",
            (db, puts) -> puts.put(event, flipped(db.get(event)))),
        new Harm(
            "event a / 5, the newest when others were deleted, is missing",
            (db, puts) -> puts.delete(Keys.event(1, 5))),
        new Harm("event a / 4 is missing in the index of tag red", (db, puts) -> puts.delete(tag)),
        new Harm(
            "event a / 5 does not have the tag blue of the index",
            (db, puts) ->
                puts.put(
                    Keys.tagged("blue", 5), CheckedValue.ofNumbers(Keys.tagged("blue", 5), 1, 5))),
        new Harm(
            "event a / 9 is missing, but has the tag blue",
            (db, puts) ->
                puts.put(
                    Keys.tagged("blue", 5), CheckedValue.ofNumbers(Keys.tagged("blue", 5), 1, 9))),
        new Harm(
            "persistence id b has the number 1, but that number does not lead back to it",
            (db, puts) -> puts.put(Keys.stream("b"), CheckedValue.ofNumbers(Keys.stream("b"), 1))),
        new Harm(
            "stream 2 is named b, which has another number",
            (db, puts) -> puts.delete(Keys.stream("b"))),
        new Harm(
            "stream 2 has events and no persistence id", (db, puts) -> puts.delete(Keys.name(2))),
        new Harm(
            "entry 0400000000000000",
            (db, puts) -> puts.put(Keys.deleted(1), flipped(db.get(Keys.deleted(1))))),
        new Harm(
            "entry 4d is of an unknown kind",
            (db, puts) -> puts.put(new byte[] {0x4d}, new byte[1])));
  }

  private static byte[] flipped(byte @Nullable [] value) {
    byte[] altered = Objects.requireNonNull(value).clone();
    altered[altered.length - 1] ^= 1;
    return altered;
  }

  @ParameterizedTest
  @MethodSource("harms")
  void what_is_missing_or_altered_is_found_and_named(Harm harm) throws IOException {
    Tampering.with(journal, harm.change);

    assertThat(problems()).anyMatch(problem -> problem.startsWith(harm.finding));
  }

  @Test
  void an_event_that_is_missing_ends_the_reading_of_all() throws IOException {
    Tampering.with(journal, (db, puts) -> puts.delete(Keys.event(2, 2)));

    try (JournalReader reader = JournalReader.open(JournalSettings.of(journal))) {
      assertThatExceptionOfType(JournalException.Damaged.class)
          .isThrownBy(() -> reader.readEvents(new Nobody(), UNSEEN))
          .withMessageContaining("b / 2 is missing");
    }
  }

  /** As a damaged index would lead to it: the newest event was searched for, and not found. */
  @Test
  void an_event_behind_the_newest_known_one_fails_a_replay() throws IOException {
    try (StoreDirectory store = StoreDirectory.open(JournalSettings.of(journal))) {
      EventStream stream = new EventStream("b", 2, true, 2, 0);
      Replay replay = new Replay(store.databasePath(), stream, 1, Long.MAX_VALUE);

      assertThatExceptionOfType(JournalException.Damaged.class)
          .isThrownBy(() -> replay.run(store.database(), Long.MAX_VALUE, event -> true))
          .withMessageContaining(
              "event b / 3 is stored, but 2 is the highest known sequence number");
    }
  }

  private static final class Nobody implements JournalReader.Visitor {
    @Override
    public void stream(String persistenceId, long deletedTo, long highestNr) {}

    @Override
    public void event(EventRecord event) {}
  }
}
