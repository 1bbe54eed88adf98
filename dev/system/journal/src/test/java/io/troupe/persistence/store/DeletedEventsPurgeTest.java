package io.troupe.persistence.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.commit.GroupCommit;
import io.troupe.persistence.commit.JournalSettings;
import io.troupe.persistence.commit.Serializers;
import io.troupe.persistence.commit.StoreDirectory;
import io.troupe.persistence.commit.Workload;
import io.troupe.persistence.contract.FileTexts;
import io.troupe.persistence.contract.JournalDriver;
import io.troupe.persistence.database.Database;
import io.troupe.persistence.database.Puts;
import io.troupe.persistence.plugin.Serialized;
import io.troupe.persistence.tools.JournalFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.apache.pekko.persistence.journal.Tagged;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import scala.concurrent.Await;
import scala.concurrent.Future;
import scala.concurrent.duration.Duration;

/** The commit log has files of 8 KiB here, and LevelDB gets what is left of the tenth newest. */
@Timeout(120)
class DeletedEventsPurgeTest {
  private final PersistentReprCodec codec = new PersistentReprCodec(Serializers.SYSTEM);

  @TempDir Path journal;

  /** An open journal whose entries the test writes itself. */
  private static final class Entries implements AutoCloseable {
    final DeletedEventsPurge purge;
    final StoreDirectory files;
    final GroupCommit commits;

    /** Nothing is purged until the test starts the purge. */
    Entries(JournalSettings settings) throws IOException {
      purge = new DeletedEventsPurge(settings.fsync());
      files = StoreDirectory.open(settings, purge);
      commits = files.newGroupCommit();
      commits.start();
    }

    void commit(Puts puts) {
      await(commits.append(puts));
    }

    /** Writes events with a tag each, and then other entries, in one record. */
    void write(long stream, long events, Puts others) {
      Serialized event = new Serialized(1, "", "text".getBytes(StandardCharsets.UTF_8));
      Puts puts = new Puts();
      for (long nr = 1; nr <= events; nr++) {
        List<String> tags = List.of("tag-" + stream);
        Appender.putEvent(
            stream,
            new EventRecord(nr, nr - 1, 1, "w", "", tags, nr, event, Serialized.NONE),
            puts);
      }
      others.forEachValue(_ -> true, puts::put);
      commit(puts);
    }

    /** Gives LevelDB what is left of the whole log. */
    void moveAll() throws Exception {
      files.scrub(Keys.events(), this::commit, () -> {});
    }

    List<byte[]> inLeveldb(Predicate<byte[]> wanted) {
      List<byte[]> keys = new ArrayList<>();
      files.database().scanStored(new byte[] {0}, (key, _) -> !wanted.test(key) || keys.add(key));
      return keys;
    }

    void assertLeveldbHas(long stream, long from, long to) {
      List<Long> expected = LongStream.rangeClosed(from, to).boxed().toList();
      assertThat(inLeveldb(key -> Keys.isEventOf(stream, key)).stream().map(Keys::sequenceNrOf))
          .containsExactlyElementsOf(expected);
      byte[] tag = Keys.tagged("tag-" + stream, 0);
      assertThat(inLeveldb(key -> Keys.isSameTag(key, tag)).stream().map(Keys::offsetOf))
          .containsExactlyElementsOf(expected);
    }

    @Override
    public void close() {
      purge.close();
      commits.close();
      files.close();
    }
  }

  private static Puts deletion(long stream, long to, long highest) {
    return new Puts().putNumbers(Keys.deleted(stream), to, highest);
  }

  private static void await(Future<Boolean> durable) {
    try {
      Await.result(durable, Duration.Inf());
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private JournalSettings settings(boolean useNative, boolean fsync) {
    return new JournalSettings(journal, fsync, true, useNative, 1 << 20, 1 << 24, 9_999, 64 << 10);
  }

  @Test
  void leveldb_never_gets_an_event_or_a_tag_that_is_deleted_in_the_log() throws Exception {
    try (Entries entries = new Entries(settings(true, true))) {
      entries.write(1, 300, new Puts());
      entries.write(2, 300, deletion(2, 300, 300));
      entries.commit(deletion(1, 200, 300));

      entries.moveAll();

      entries.assertLeveldbHas(1, 201, 300);
      entries.assertLeveldbHas(2, 301, 300);
    }
  }

  /** A power loss may take the deletion from such a log. */
  @Test
  void without_fsync_an_event_stays_until_leveldb_has_its_deletion() throws Exception {
    try (Entries entries = new Entries(settings(true, false))) {
      entries.write(1, 300, new Puts());
      entries.commit(deletion(1, 200, 300));

      entries.moveAll();
      entries.assertLeveldbHas(1, 1, 300);
      entries.purge.start(entries.files);
      entries.purge.await();

      entries.assertLeveldbHas(1, 201, 300);
    }
  }

  /** A chunk has 512 events with their tags. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void of_many_streams_in_leveldb_exactly_the_deleted_events_are_purged(boolean useNative)
      throws Exception {
    List<Integer> deletedTo = List.of(1, 511, 512, 513, 1_024, 1_100);
    try (Entries entries = new Entries(settings(useNative, true))) {
      entries.purge.start(entries.files);
      deletedTo.forEach(stream -> entries.write(stream, 1_100, new Puts()));
      entries.moveAll();
      deletedTo.forEach(stream -> entries.commit(deletion(stream, stream, 1_100)));

      Database database = entries.files.database();
      for (int stream : deletedTo) {
        while (database.number(Keys.purged(stream), 0) != stream) {
          entries.commit(new Puts().putText(Keys.name(1), "x".repeat(8 << 10)));
        }
        entries.assertLeveldbHas(stream, stream + 1, 1_100);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"true, false, 201", "true, true, 201", "false, false, 1", "false, true, 1"})
  void a_quiet_journal_purges_what_a_synced_log_has_deleted(
      boolean fsync, boolean isRestarted, long firstLeft) throws Exception {
    Entries entries = new Entries(settings(true, fsync));
    try {
      entries.write(1, 300, new Puts());
      entries.moveAll();
      if (isRestarted) {
        entries.commit(deletion(1, 200, 300));
        entries.close();
        entries = new Entries(settings(true, fsync));
        entries.purge.start(entries.files);
      } else {
        entries.purge.start(entries.files);
        entries.purge.await();
        entries.commit(deletion(1, 200, 300));
        entries.purge.logged(1, 200);
      }
      entries.purge.await();

      entries.assertLeveldbHas(1, firstLeft, 300);
    } finally {
      entries.close();
    }
  }

  /** The mover may have chosen these events before they were deleted. */
  @Test
  void events_that_leveldb_gets_after_a_purge_go_with_the_next_one() throws Exception {
    try (Entries entries = new Entries(settings(true, true))) {
      entries.purge.start(entries.files);
      entries.write(1, 300, new Puts());
      entries.purge.logged(1, 200);
      entries.purge.await();
      entries.moveAll();
      entries.assertLeveldbHas(1, 1, 300);

      entries.commit(deletion(1, 200, 300));
      entries.moveAll();
      entries.purge.await();

      entries.assertLeveldbHas(1, 201, 300);
    }
  }

  @Test
  void a_start_purges_what_a_stop_has_left() throws Exception {
    try (Entries stopped = new Entries(settings(true, true))) {
      stopped.write(1, 300, new Puts());
      stopped.moveAll();
      stopped.commit(deletion(1, 200, 300));
      stopped.moveAll();
      stopped.assertLeveldbHas(1, 1, 300);
    }

    try (Entries entries = new Entries(settings(true, true))) {
      entries.purge.start(entries.files);
      entries.purge.await();

      entries.assertLeveldbHas(1, 201, 300);
    }
  }

  @Test
  void a_deletion_is_one_entry_of_the_log() throws Exception {
    JournalSettings settings = JournalSettings.of(journal);
    EventStore store = EventStore.open(settings);
    write(store, "id", 1, 100, "text");
    store.close();
    long before = lastEntry(settings);

    store = EventStore.open(settings);
    await(store.delete("id", 90));
    assertThat(store.read("id", 90)).isEmpty();
    assertThat(store.read("id", 91)).map(EventRecord::sequenceNr).contains(91L);
    store.close();

    assertThat(lastEntry(settings)).isEqualTo(before + 1);
  }

  private static long lastEntry(JournalSettings settings) throws IOException {
    try (StoreDirectory files = StoreDirectory.open(settings)) {
      return files.database().recent().last();
    }
  }

  /** LevelDB has the first events, and the log the last. The deletion is only queued. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void after_a_scrub_no_file_has_a_deleted_event(boolean useNative) throws Exception {
    EventStore store = EventStore.open(Workload.settings(journal, useNative));
    try {
      write(store, "id", 1, 100, "SECRET".repeat(400));
      write(store, "id", 101, 110, "kept");
      assertThat(store.read("id", 1)).isPresent();
      assertThat(FileTexts.filesWith("SECRET", journal.resolve("db"))).isNotEmpty();

      Future<Boolean> deleted = store.delete("id", 100);
      store.scrub().toCompletableFuture().join();

      assertThat(deleted.isCompleted()).isTrue();
      assertThat(FileTexts.filesWith("SECRET", journal)).isEmpty();
      assertThat(store.read("id", 101)).isPresent();
    } finally {
      store.close();
    }
    try (JournalFiles files = JournalFiles.open(journal)) {
      assertThat(files.verify((_, _) -> {})).isEmpty();
    }
  }

  private void write(EventStore store, String id, int from, int to, String text) throws Exception {
    for (int nr = from; nr <= to; nr++) {
      await(store.write(JournalDriver.atomic(id, "w", nr, new Tagged(text, Set.of("t"))), codec));
    }
  }
}
