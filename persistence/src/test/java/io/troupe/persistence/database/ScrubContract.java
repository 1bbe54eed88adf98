package io.troupe.persistence.database;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each engine removes deleted entries from all its files. A subclass has a static method {@code
 * engines}.
 */
@Timeout(120)
public abstract class ScrubContract {
  private static final long SEED = Long.getLong("seed", 1);
  protected static final int ROUNDS = Integer.getInteger("tests.rounds", 2);
  private static final int BUFFER_BYTES = 64 << 10;

  @TempDir protected Path directory;

  /** Returns the files below a directory that contain a text. */
  protected static List<Path> filesWith(String text, Path directory) throws IOException {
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
          // The engine goes on compacting.
        }
      }
    }
    return found;
  }

  protected static byte[] bytes(String text) {
    return text.getBytes(ISO_8859_1);
  }

  /** Secret keys are the first and the last of their tables, which the manifest repeats. */
  @ParameterizedTest
  @MethodSource("engines")
  void no_file_has_a_deleted_key_or_value_and_all_else_stays(TestedEngine engine)
      throws IOException {
    System.out.println("-Dseed=" + SEED);
    Random random = new Random(SEED);
    Map<String, String> kept = new TreeMap<>();
    try (StateDatabase database = engine.open(directory, BUFFER_BYTES)) {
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
    try (StateDatabase database = engine.withSameFiles().open(directory, BUFFER_BYTES)) {
      assertThat(contentOf(database)).isEqualTo(kept);
    }
  }

  @ParameterizedTest
  @MethodSource("engines")
  void a_frozen_state_stays_readable_and_is_waited_for(TestedEngine engine) throws IOException {
    try (StateDatabase database = engine.open(directory, BUFFER_BYTES)) {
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

  @ParameterizedTest
  @MethodSource("engines")
  @Timeout(30)
  void a_scrub_ends_although_each_frozen_state_is_followed_by_the_next(TestedEngine engine)
      throws Exception {
    try (StateDatabase database = engine.open(directory, BUFFER_BYTES)) {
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

  private static Map<String, String> contentOf(StateDatabase database) {
    Map<String, String> content = new TreeMap<>();
    database.scan(
        bytes("a"),
        (key, value) ->
            content.put(new String(key, ISO_8859_1), ISO_8859_1.decode(value).toString()) == null);
    return content;
  }
}
