package io.troupe.persistence.database;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.commit.GroupCommit;
import io.troupe.persistence.commit.JournalSettings;
import io.troupe.persistence.commit.StoreDirectory;
import io.troupe.persistence.contract.FileTexts;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import scala.jdk.javaapi.FutureConverters;

/** Deleted entries leave all files of a journal. */
@Timeout(120)
class ScrubTest {
  private static final int ROUNDS = Integer.getInteger("tests.rounds", 2);

  @TempDir Path directory;

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  /** The secrets lie in tables, in files of the log, and in files that wait to be written over. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void no_file_of_a_journal_has_a_deleted_value_and_it_opens_again(boolean useNative)
      throws Exception {
    JournalSettings usual = JournalSettings.of(directory);
    int smallWriteBufferBytes = 64 << 10;
    JournalSettings settings =
        new JournalSettings(
            directory,
            true,
            true,
            useNative,
            usual.maxBatchBytes(),
            usual.maxQueuedBytes(),
            usual.maxQueuedEvents(),
            smallWriteBufferBytes);
    int written = 0;
    try (StoreDirectory files = StoreDirectory.open(settings)) {
      GroupCommit commits = files.newGroupCommit();
      Consumer<Puts> commit =
          puts -> FutureConverters.asJava(commits.append(puts)).toCompletableFuture().join();
      commits.start();
      try {
        for (int round = 0; round < ROUNDS; round++) {
          Puts erasure = new Puts();
          for (int i = 0; i < 60; i++) {
            commit.accept(new Puts().putText(bytes("bb" + i), "SECRET".repeat(700)));
            erasure.delete(bytes("bb" + i));
          }
          commit.accept(erasure);

          CompletableFuture<Void> scrub =
              Scrub.inBackground(() -> files.scrub(bytes("b"), commit, () -> {}))
                  .toCompletableFuture();
          for (int i = 0; i < 200 && !scrub.isDone(); i++) {
            commit.accept(new Puts().putText(bytes("b" + written++), "v".repeat(2_000)));
          }
          scrub.join();

          assertThat(FileTexts.filesWith("SECRET", directory)).isEmpty();
        }
      } finally {
        commits.close();
      }
    }
    try (StoreDirectory files = StoreDirectory.open(settings)) {
      assertThat(IntStream.range(0, written))
          .allMatch(i -> files.database().get(bytes("b" + i)) != null);
      assertThat(files.database().get(bytes("bb0"))).isNull();
    }
  }
}
