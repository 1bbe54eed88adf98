package io.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Does random operations on a new database and on a sorted map, and compares every read.
 *
 * <p>Writes stay in a small window of keys that moves at times. So tables have narrow ranges that
 * overlap in part, which is where an engine has to choose the right ones to merge.
 */
final class ModelRun implements AutoCloseable {
  private static final int WRITE_BUFFER_BYTES = 64 << 10;

  private final Path directory;
  private final long seed;
  private final Random random;
  private final Supplier<Engine> engines;
  private final int keys;
  private final int maxValueBytes;

  /** The version of each key's value, from which its bytes follow. */
  private final NavigableMap<Integer, Integer> model = new TreeMap<>();

  private Database database;
  private CompletableFuture<?> compaction = CompletableFuture.completedFuture(true);

  private int position;
  private int drift = -3;
  private int wobble = 3;
  private int windowStart;
  private int windowKeys = 1;
  private int versions;
  private int operations;

  /**
   * @param engines gives the engine for each opening
   */
  ModelRun(Path directory, long seed, int keys, Supplier<Engine> engines) throws IOException {
    System.out.println("seed " + seed);
    this.directory = directory.resolve("db");
    this.seed = seed;
    this.random = new Random(seed);
    this.engines = engines;
    this.keys = keys;
    this.maxValueBytes = 500 << random.nextInt(4);
    this.position = keys / 2;
    this.database = FoundDatabase.create(this.directory, options());
  }

  private DatabaseOptions options() {
    return DatabaseOptions.of(engines.get() == Engine.NATIVE, WRITE_BUFFER_BYTES);
  }

  void operate(int count) throws IOException {
    for (int i = 0; i < count; i++) {
      operations++;
      operate();
    }
    compareAll();
    reopen();
  }

  private void operate() throws IOException {
    int choice = random.nextInt(10_000);
    if (choice < 5_000) {
      write();
    } else if (choice < 8_800) {
      get(random.nextInt(4) > 0 ? nearWindow() : random.nextInt(keys));
    } else if (choice < 9_600) {
      scan(nearWindow(), 1 + random.nextInt(60));
    } else if (choice < 9_975) {
      database.makeTable();
      moveWindow();
      scan(Math.max(0, position - 50), 100);
    } else if (choice < 9_990) {
      beginCompaction();
    } else if (choice < 9_997) {
      compareAll();
    } else {
      reopen();
    }
  }

  /** Mostly drifts by a few keys; at times it jumps, or takes in all keys. */
  private void moveWindow() {
    int choice = random.nextInt(1000);
    if (choice < 30) {
      position = random.nextInt(keys);
      drift = random.nextInt(9) - 5;
      wobble = 1 + random.nextInt(10);
    }
    position = Math.floorMod(position + drift + random.nextInt(-wobble, wobble + 1), keys);
    windowStart = choice == 0 ? 0 : position;
    windowKeys = choice == 0 ? keys : 1 + random.nextInt(20);
  }

  private int nearWindow() {
    return Math.max(0, windowStart + random.nextInt(80) - 30);
  }

  private int inWindow() {
    return windowStart + random.nextInt(windowKeys);
  }

  private void write() {
    Puts batch = new Puts();
    for (int changes = 1 + random.nextInt(4); changes > 0; changes--) {
      int number = inWindow();
      if (random.nextInt(4) == 0) {
        batch.delete(key(number));
        model.remove(number);
      } else {
        batch.put(key(number), value(++versions));
        model.put(number, versions);
      }
    }
    database.write(List.of(batch));
  }

  private void get(int number) {
    byte[] found = database.get(key(number));
    assertThat(found == null ? null : versionOf(found))
        .as("version of key %d, operation %d of seed %d", number, operations, seed)
        .isEqualTo(model.get(number));
  }

  private void scan(int from, int limit) {
    List<Map.Entry<Integer, Integer>> found = new ArrayList<>();
    database.scan(key(from), (key, value) -> found.add(entry(key, value)) && found.size() < limit);
    compare(found, model.tailMap(from).entrySet().stream().limit(limit).toList());
  }

  private void compareAll() {
    scan(0, Integer.MAX_VALUE);
  }

  private void compare(
      List<Map.Entry<Integer, Integer>> found, List<Map.Entry<Integer, Integer>> expected) {
    assertThat(found)
        .as("keys and versions, operation %d of seed %d", operations, seed)
        .isEqualTo(expected);
  }

  /** Runs beside the operations that follow, as it does in a node. */
  private void beginCompaction() {
    int from = random.nextInt(keys);
    int to = from + random.nextInt(keys - from);
    compaction.join();
    Database open = database;
    compaction = CompletableFuture.runAsync(() -> open.compact(key(from), key(to)));
  }

  /** An opening keeps only what is in tables, so the write buffer is flushed first. */
  private void reopen() throws IOException {

    compaction.join();
    database.makeTable();
    database.close();
    database = FoundDatabase.check(directory, 0).open(directory.resolveSibling("cut"), options());
    compareAll();
  }

  /** Keys differ in length, and have bytes above 127. */
  private static byte[] key(int number) {
    return ByteBuffer.allocate(Integer.BYTES + number % 7).putInt(number).array();
  }

  private byte[] value(int version) {
    byte[] value = new byte[Integer.BYTES + Math.floorMod(version * 7919, maxValueBytes)];
    Arrays.fill(value, (byte) version);
    return ByteBuffer.wrap(value).putInt(version).array();
  }

  private int versionOf(byte[] value) {
    int version = ByteBuffer.wrap(value).getInt();
    assertThat(Arrays.equals(value, value(version))).as("value %d is whole", version).isTrue();
    return version;
  }

  private Map.Entry<Integer, Integer> entry(byte[] key, byte[] value) {
    return Map.entry(ByteBuffer.wrap(key).getInt(), versionOf(value));
  }

  @Override
  public void close() {
    database.close();
  }
}
