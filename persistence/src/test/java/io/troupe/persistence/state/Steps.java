package io.troupe.persistence.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateDatabase.Changes;
import io.troupe.persistence.database.StateOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Numbered writes that add, overwrite and delete, in both families. The entries after each step
 * follow from its number.
 */
final class Steps {
  static final int BUFFER_BYTES = 64 << 10;
  static final byte[] PREFIX = {'k'};
  static final byte[] EVENTS = {(byte) 0xE5};
  private static final byte[] APPLIED = {'a'};
  private static final int KEYS = 5_000;

  private Steps() {}

  static StateDatabase open(Path directory, int writeBufferBytes) throws IOException {
    return StateDirectory.open(directory, StateOptions.ofBuffer(writeBufferBytes));
  }

  static Changes changes(int step) {
    SplittableRandom random = new SplittableRandom(step);
    byte[] value = new byte[random.nextInt(400)];
    random.nextBytes(value);
    return new Changes()
        .put(key(random.nextInt(KEYS)), value)
        .delete(key(random.nextInt(KEYS)))
        .put(event(step), value)
        .delete(event(random.nextInt(2 * step)))
        .put(APPLIED, ByteBuffer.allocate(Integer.BYTES).putInt(step).array());
  }

  static byte[] key(int number) {
    return ByteBuffer.allocate(1 + Integer.BYTES).put(PREFIX).putInt(number).array();
  }

  static byte[] event(int number) {
    return ByteBuffer.allocate(2 * Integer.BYTES).put(EVENTS).putInt(4, number).array();
  }

  static int applied(StateDatabase database) {
    return database.get(APPLIED).map(ByteBuffer::getInt).orElse(0);
  }

  static void write(StateDatabase database, int steps) {
    int applied = applied(database);
    for (int step = applied + 1; step <= applied + steps; step++) {
      database.write(changes(step));
    }
  }

  static void flush(StateDatabase database) {
    database.scrub(List.of()).toCompletableFuture().join();
  }

  /**
   * Asserts that reads and scans give exactly the entries after some step, and returns that step.
   */
  static int assertWhole(StateDatabase database) {
    int applied = applied(database);
    Map<ByteBuffer, ByteBuffer> expected = new HashMap<>();
    for (int step = 1; step <= applied; step++) {
      changes(step)
          .forEach((key, value) ->
              expected.compute(
                  ByteBuffer.wrap(key), (same, old) -> value.map(ByteBuffer::wrap).orElse(null)));
    }
    expected.forEach((key, value) -> assertThat(database.get(key.array())).contains(value));
    Map<ByteBuffer, ByteBuffer> found = new HashMap<>();
    database.scan(new byte[0], (key, value) -> found.put(ByteBuffer.wrap(key), value) == null);
    assertThat(found).isEqualTo(expected);
    return applied;
  }

  static List<Path> filesIn(Path state) throws IOException {
    try (Stream<Path> files = Files.list(state.resolve("db"))) {
      return files.sorted().toList();
    }
  }

  static List<Path> tablesIn(Path state) throws IOException {
    return filesIn(state).stream().filter(file -> file.toString().endsWith(".sst")).toList();
  }
}
