package io.troupe.persistence.state;

import static io.troupe.persistence.contract.FileTexts.filesWith;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateDatabase.Changes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Deleted entries leave all files. Each test runs with its keys in each family. */
@ParameterizedClass
@ValueSource(ints = {0, 128})
@Timeout(120)
class StateScrubTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final int ROUNDS = Integer.getInteger("tests.rounds", 2);
  private static final int BUFFER_BYTES = 64 << 10;

  @TempDir Path directory;
  @Parameter int highBit;

  private static byte[] bytes(String text) {
    return text.getBytes(ISO_8859_1);
  }

  /** Secret keys are the first and the last of their tables, which the manifest repeats. */
  @Test
  void no_file_has_a_deleted_key_or_value_and_all_else_stays() throws IOException {
    System.out.println("-Dseed=" + SEED);
    Random random = new Random(SEED);
    Map<String, String> kept = new TreeMap<>();
    try (StateDatabase database = Steps.open(directory, BUFFER_BYTES)) {
      for (int round = 0; round < ROUNDS; round++) {
        Changes erasure = new Changes();
        for (int i = 0; i < 1_500; i++) {
          String key = "b" + random.nextInt(2_000);
          String value = "v".repeat(random.nextInt(400));
          String secret = "b" + "!5~".charAt(random.nextInt(3)) + random.nextInt(50) + "SECRET";
          database.write(
              new Changes().put(key(key), bytes(value)).put(key(secret), bytes("SECRET")));
          kept.put(key, value);
          erasure.delete(key(secret));
        }
        database.write(erasure);
        assertThat(filesWith("SECRET", directory)).isNotEmpty();

        CompletableFuture<Void> scrub = database.scrub(List.of(key("b"))).toCompletableFuture();
        for (int i = 0; i < 3_000 && !scrub.isDone(); i++) {
          String key = "abc".charAt(random.nextInt(3)) + "" + random.nextInt(2_000);
          database.write(new Changes().put(key(key), bytes("meanwhile " + i)));
          kept.put(key, "meanwhile " + i);
        }
        scrub.join();

        assertThat(filesWith("SECRET", directory)).isEmpty();
        assertThat(contentOf(database)).isEqualTo(kept);
      }
      database.scrub(List.of()).toCompletableFuture().join(); // makes all durable
    }
    try (StateDatabase database = Steps.open(directory, BUFFER_BYTES)) {
      assertThat(contentOf(database)).isEqualTo(kept);
    }
  }

  @Test
  void a_frozen_state_stays_readable_and_is_waited_for() throws IOException {
    try (StateDatabase database = Steps.open(directory, BUFFER_BYTES)) {
      database.write(new Changes().put(key("bb"), bytes("SECRET")));
      CompletableFuture<Void> scrub;
      try (StateDatabase.Frozen frozen = database.freeze()) {
        database.write(new Changes().delete(key("bb")));

        scrub = database.scrub(List.of(key("b"))).toCompletableFuture();

        assertThat(scrub).failsWithin(Duration.ofMillis(500));
        List<String> values = new ArrayList<>();
        frozen.scan(key("b"), (key, value) -> values.add(ISO_8859_1.decode(value).toString()));
        assertThat(values).containsExactly("SECRET");
      }
      scrub.join();
      assertThat(filesWith("SECRET", directory)).isEmpty();
    }
  }

  @Test
  @Timeout(30)
  void a_scrub_ends_although_each_frozen_state_is_followed_by_the_next() throws Exception {
    try (StateDatabase database = Steps.open(directory, BUFFER_BYTES)) {
      database.write(new Changes().put(key("bb"), bytes("SECRET")));
      StateDatabase.Frozen frozen = database.freeze();
      database.write(new Changes().delete(key("bb")));
      CompletableFuture<Boolean> scrub =
          database.scrub(List.of(key("b"))).thenApply(done -> true).toCompletableFuture();

      while (!scrub.copy().completeOnTimeout(false, 300, TimeUnit.MILLISECONDS).get()) {
        frozen.close();
        frozen = database.freeze();
      }

      frozen.close();
      assertThat(filesWith("SECRET", directory)).isEmpty();
    }
  }

  private Map<String, String> contentOf(StateDatabase database) {
    Map<String, String> content = new TreeMap<>();
    database.scan(
        key("a"),
        (key, value) -> content.put(textOf(key), ISO_8859_1.decode(value).toString()) == null);
    return content;
  }

  /** The last merge replaces a table of which the secret is the first and the last key. */
  @Test
  void the_manifest_keeps_no_key_of_a_replaced_table() throws IOException {
    try (StateDatabase database = Steps.open(directory, 1 << 20)) {
      database.write(new Changes().put(key("bSECRET"), bytes("value")));
      Steps.flush(database);
      assertThat(filesWith("SECRET", directory))
          .anyMatch(file -> file.toString().contains("MANIFEST"));

      database.write(new Changes().delete(key("bSECRET")));
      database.scrub(List.of(key("c"), key("b"))).toCompletableFuture().join();

      assertThat(filesWith("SECRET", directory)).isEmpty();
    }
  }

  @Test
  void a_scan_that_holds_a_replaced_table_is_waited_for() throws IOException {
    try (StateDatabase database = Steps.open(directory, 1 << 20)) {
      database.write(new Changes().put(key("bb"), bytes("SECRET")));
      Steps.flush(database);
      List<CompletableFuture<Void>> scrub = new ArrayList<>();

      database.scan(
          key("b"),
          (key, value) -> {
            database.write(new Changes().delete(key));
            scrub.add(database.scrub(List.of(key("b"))).toCompletableFuture());
            assertThat(scrub.get(0)).failsWithin(Duration.ofMillis(500));
            return false;
          });
      scrub.get(0).join();

      assertThat(filesWith("SECRET", directory)).isEmpty();
    }
  }

  /** Old values lie in tables of the last level, between tables that have nothing to lose. */
  @Test
  void a_replaced_event_goes_and_tables_without_one_stay() throws IOException {
    assumeTrue(highBit > 0);
    try (StateDatabase database = Steps.open(directory, 1 << 20)) {
      database.replace(
          Steps.event(0),
          Steps.event(-1),
          consumer -> {
            for (int number = 0; number < 5_000; number++) {
              byte[] text = bytes(number % 4_000 == 700 ? "SECRET" : "kept");
              consumer.accept(Steps.event(number), Arrays.copyOf(text, 4_000));
            }
          });
      List<Path> before = Steps.tablesIn(directory);
      assertThat(filesWith("SECRET", directory)).hasSize(2);

      database.write(new Changes().put(Steps.event(700), bytes("rest")).delete(Steps.event(4_700)));
      database.scrub(List.of(Steps.EVENTS)).toCompletableFuture().join();

      assertThat(filesWith("SECRET", directory)).isEmpty();
      assertThat(before).hasSize(10).filteredOn(Files::exists).hasSize(8);
      assertThat(database.get(Steps.event(700))).contains(ByteBuffer.wrap(bytes("rest")));
    }
  }

  /** The first letter takes four bytes, as a shard does. */
  private byte[] key(String text) {
    byte[] key = bytes(text.charAt(0) + "---" + text.substring(1));
    key[0] = (byte) (key[0] | highBit);
    return key;
  }

  private static String textOf(byte[] key) {
    return (char) (key[0] & 127) + new String(key, 4, key.length - 4, ISO_8859_1);
  }
}
