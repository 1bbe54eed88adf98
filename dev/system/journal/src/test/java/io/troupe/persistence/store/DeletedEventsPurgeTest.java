package io.troupe.persistence.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.commit.GroupCommit;
import io.troupe.persistence.commit.JournalSettings;
import io.troupe.persistence.commit.Serializers;
import io.troupe.persistence.commit.StoreDirectory;
import io.troupe.persistence.commit.Workload;
import io.troupe.persistence.contract.JournalDriver;
import io.troupe.persistence.database.Database;
import io.troupe.persistence.database.Puts;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import scala.concurrent.Await;
import scala.concurrent.duration.Duration;

class DeletedEventsPurgeTest {
  @TempDir Path journal;

  /** With the larger events, LevelDB has the beginning of each stream, and the log its end. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2_000})
  @Timeout(60)
  void of_many_streams_exactly_the_deleted_events_are_purged(int eventBytes) throws Exception {
    List<Integer> deletedTo = List.of(1, 255, 256, 257, 512, 600);
    try (StoreDirectory files = StoreDirectory.open(Workload.settings(journal, true))) {
      Database database = files.database();
      GroupCommit commits = files.newGroupCommit();
      DeletedEventsPurge purge = new DeletedEventsPurge(database, commits);
      commits.start();
      try {
        for (int number = 1; number <= 600; number++) {
          for (int stream : deletedTo) {
            commits.append(new Puts().putText(Keys.event(stream, number), "x".repeat(eventBytes)));
          }
        }

        deletedTo.forEach(stream -> purge.submit(stream, stream));

        for (int stream : deletedTo) {
          while (database.number(Keys.purged(stream), 0) != stream) {
            Await.result(
                commits.append(new Puts().putNumbers(Keys.NEXT_OFFSET, 1)), Duration.Inf());
          }
          assertThat(
                  IntStream.rangeClosed(1, 600)
                      .filter(number -> database.get(Keys.event(stream, number)) == null))
              .containsExactlyElementsOf(IntStream.rangeClosed(1, stream).boxed().toList());
        }
      } finally {
        purge.close();
        commits.close();
      }
    }
  }

  @Test
  @Timeout(60)
  void a_queue_that_is_shorter_than_a_usual_chunk_does_not_stop_the_purge() throws Exception {
    JournalSettings tenEvents =
        new JournalSettings(journal, true, true, true, 1 << 20, 1 << 20, 10, 1 << 20);
    try (StoreDirectory files = StoreDirectory.open(tenEvents)) {
      GroupCommit commits = files.newGroupCommit();
      DeletedEventsPurge purge = new DeletedEventsPurge(files.database(), commits);
      commits.start();
      try {
        for (int number = 1; number <= 30; number++) {
          Await.result(
              commits.append(new Puts().putText(Keys.event(1, number), "x")), Duration.Inf());
        }

        purge.submit(1, 30);

        while (files.database().number(Keys.purged(1), 0) != 30) {
          Await.result(commits.append(new Puts().putNumbers(Keys.NEXT_OFFSET, 1)), Duration.Inf());
        }
        assertThat(files.database().get(Keys.event(1, 30))).isNull();
      } finally {
        purge.close();
        commits.close();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void events_that_are_deleted_as_soon_as_they_are_written_leave_nothing(boolean useNative)
      throws Exception {
    JournalSettings settings = Workload.settings(journal, useNative);
    int ids = 100;
    EventStore store = EventStore.open(settings);
    PersistentReprCodec codec = new PersistentReprCodec(Serializers.SYSTEM);
    for (int i = 1; i <= ids; i++) {
      Await.result(
          store.write(JournalDriver.atomic("id-" + i, "w", 1, "x".repeat(1_024)), codec),
          Duration.Inf());
      Await.result(store.delete("id-" + i, 1), Duration.Inf());
    }
    store.close();
    EventStore.open(settings).close(); // goes on with what was interrupted

    try (StoreDirectory files = StoreDirectory.open(settings)) {
      Database database = files.database();
      for (int i = 1; i <= ids; i++) {
        boolean isPurged = database.get(Keys.purged(i)) != null;
        assertThat(isPurged && database.get(Keys.event(i, 1)) != null)
            .as("event of %d", i)
            .isFalse();
      }
    }
  }
}
