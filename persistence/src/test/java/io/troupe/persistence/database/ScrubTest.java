package io.troupe.persistence.database;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.commit.GroupCommit;
import io.troupe.persistence.commit.JournalSettings;
import io.troupe.persistence.commit.StoreDirectory;
import io.troupe.persistence.commit.Workload;
import io.troupe.persistence.database.StateDatabase.Changes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import scala.jdk.javaapi.FutureConverters;

@Timeout(120)
class ScrubTest {
  private static final long SEED = Long.getLong("troupe.seed", System.nanoTime());
  private static final int ROUNDS = Integer.getInteger("troupe.rounds", 2);
  private static final int BUFFER_BYTES = 64 << 10;

  @TempDir private Path directory;

  /** Returns the files below a directory that contain a text. */
  private static List<Path> filesWith(String text, Path directory) throws IOException {
    List<Path> found = new ArrayList<>();
    // Files.walk throws if a file is deleted meanwhile.
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        try {
          if (Files.isDirectory(file)) {
            found.addAll(filesWith(text, file));
          } else if (new String(Files.readAllBytes(file), ISO_8859_1).contains(text)) {
            found.add(file);
          }
        } catch (NoSuchFileException merged) {
          // LevelDB goes on compacting.
        }
      }
    }
    return found;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(ISO_8859_1);
  }

  /** Secret keys are the first and the last of their tables, which the manifest repeats. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void no_file_has_a_deleted_key_or_value_and_all_else_stays(boolean useNative) throws IOException {
    System.out.println("-Dtroupe.seed=" + SEED);
    Random random = new Random(SEED);
    Map<String, String> kept = new TreeMap<>();
    try (StateDatabase database = StateDatabase.open(directory, useNative, BUFFER_BYTES)) {
      for (int round = 0; round < ROUNDS; round++) {
        Changes erasure = new Changes();
        for (int i = 0; i < 1_500; i++) {
          String key = "b" + random.nextInt(2_000);
          String value = "v".repeat(random.nextInt(400));
          String secret = "b" + "!5~".charAt(random.nextInt(3)) + random.nextInt(50) + "SECRET";
          database.write(
              new Changes().put(bytes(key), bytes(value)).put(bytes(secret), bytes("SECRET")));
          kept.put(key, value);
          erasure.delete(bytes(secret));
        }
        database.write(erasure);
        assertThat(filesWith("SECRET", directory)).isNotEmpty();

        CompletableFuture<Void> scrub = database.scrub(List.of(bytes("b"))).toCompletableFuture();
        for (int i = 0; i < 3_000 && !scrub.isDone(); i++) {
          String key = "abc".charAt(random.nextInt(3)) + "" + random.nextInt(2_000);
          database.write(new Changes().put(bytes(key), bytes("meanwhile " + i)));
          kept.put(key, "meanwhile " + i);
        }
        scrub.join();

        assertThat(filesWith("SECRET", directory)).isEmpty();
        assertThat(contentOf(database)).isEqualTo(kept);
      }
      database.scrub(List.of()).toCompletableFuture().join(); // makes all durable
    }
    try (StateDatabase database = StateDatabase.open(directory, !useNative, BUFFER_BYTES)) {
      assertThat(contentOf(database)).isEqualTo(kept);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_frozen_state_stays_readable_and_is_waited_for(boolean useNative) throws IOException {
    try (StateDatabase database = StateDatabase.open(directory, useNative, BUFFER_BYTES)) {
      database.write(new Changes().put(bytes("bb"), bytes("SECRET")));
      CompletableFuture<Void> scrub;
      try (StateDatabase.Frozen frozen = database.freeze()) {
        database.write(new Changes().delete(bytes("bb")));

        scrub = database.scrub(List.of(bytes("b"))).toCompletableFuture();

        assertThat(scrub).failsWithin(Duration.ofMillis(500));
        List<String> values = new ArrayList<>();
        frozen.scan(bytes("b"), (key, value) -> values.add(ISO_8859_1.decode(value).toString()));
        assertThat(values).containsExactly("SECRET");
      }
      scrub.join();
      assertThat(filesWith("SECRET", directory)).isEmpty();
    }
  }

  @Test
  @Timeout(30)
  void a_scrub_ends_although_each_frozen_state_is_followed_by_the_next() throws Exception {
    try (StateDatabase database = StateDatabase.open(directory, true, BUFFER_BYTES)) {
      database.write(new Changes().put(bytes("bb"), bytes("SECRET")));
      StateDatabase.Frozen frozen = database.freeze();
      database.write(new Changes().delete(bytes("bb")));
      CompletableFuture<Boolean> scrub =
          database.scrub(List.of(bytes("b"))).thenApply(done -> true).toCompletableFuture();

      while (!scrub.copy().completeOnTimeout(false, 300, TimeUnit.MILLISECONDS).get()) {
        frozen.close();
        frozen = database.freeze();
      }

      frozen.close();
      assertThat(filesWith("SECRET", directory)).isEmpty();
    }
  }

  /** The secrets lie in tables, in files of the log, and in files that wait to be written over. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void no_file_of_a_journal_has_a_deleted_value_and_it_opens_again(boolean useNative)
      throws Exception {
    JournalSettings settings = Workload.settings(directory, useNative);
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
              Scrub.inBackground(() -> files.scrub(bytes("b"), commit)).toCompletableFuture();
          for (int i = 0; i < 200 && !scrub.isDone(); i++) {
            commit.accept(new Puts().putText(bytes("b" + written++), "v".repeat(2_000)));
          }
          scrub.join();

          assertThat(filesWith("SECRET", directory)).isEmpty();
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

  private static Map<String, String> contentOf(StateDatabase database) {
    Map<String, String> content = new TreeMap<>();
    database.scan(
        bytes("a"),
        (key, value) ->
            content.put(new String(key, ISO_8859_1), ISO_8859_1.decode(value).toString()) == null);
    return content;
  }
}
