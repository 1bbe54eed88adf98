package io.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is read from the log, and what LevelDB gets of it. */
class RecentEntriesTest {
  @TempDir Path directory;

  private Database database = unopened();
  private RecentEntries recent = new RecentEntries();
  private LogWriter log = unopened();
  private long last;

  @SuppressWarnings({"NullAway", "TypeParameterUnusedInFormals"}) // set before each test
  private static <T> T unopened() {
    return null;
  }

  @BeforeEach
  void open() throws IOException {
    Path path = directory.resolve("db");
    DatabaseOptions options = DatabaseOptions.of(true, 1 << 20);
    database = new Database(path, () -> Engine.choose(true, path).open(path, options));
    recent = database.recent();
    beginFile();
  }

  @AfterEach
  void close() throws IOException {
    database.close();
    log.close();
  }

  private void beginFile() throws IOException {
    Path file = directory.resolve("log-" + last);
    log =
        new LogWriter(
            FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE),
            last + 1,
            0);
    recent.begin(LogPart.open(last + 1, file));
  }

  private Puts append(Puts puts) throws IOException {
    long at = log.begin(LogFile.BATCH_HEADER_BYTES + puts.logBytes());
    log.write(LogFile.batchHeader(last + 1, puts.size()));
    puts.writeTo(log);
    log.end();
    recent.add(at, last + 1, List.of(puts));
    last += puts.size();
    return puts;
  }

  private static byte[] key(int number) {
    return new byte[] {3, (byte) (number >> 8), (byte) number};
  }

  private Map<String, Integer> scanned() {
    TreeMap<String, Integer> found = new TreeMap<>();
    database.scan(
        new byte[] {0},
        (key, value) -> {
          found.put(Arrays.toString(key), Arrays.hashCode(value));
          return true;
        });
    return found;
  }

  /** The file itself is kept until LevelDB has made a table, which may be dozens of files later. */
  @Test
  void the_index_of_an_old_file_is_freed_when_its_last_reader_has_left() throws IOException {
    append(new Puts().putNumbers(key(1), 7));
    LogPart old = recent.oldest();
    beginFile();
    Cursor.Source index = old.entries(last);

    try (RecentEntries.View reader = recent.view()) {
      recent.removeOldest();
      assertThat(reader.find(key(1))).isNotNull();
    }

    index.seek(key(1));
    assertThat(index.key()).isNull();
  }

  /** Values are cut by the ends of the log's blocks, or longer than some. */
  @Test
  void whatever_was_written_in_whichever_file_the_newest_value_is_read() throws IOException {
    long seed = Long.getLong("seed", 1);
    Random random = new Random(seed);
    TreeMap<String, Integer> expected = new TreeMap<>();
    for (int i = 0; i < 3_000; i++) {
      byte[] key = key(random.nextInt(400));
      if (random.nextInt(4) == 0) {
        append(new Puts().delete(key));
        expected.remove(Arrays.toString(key));
      } else {
        byte[] value = new byte[random.nextInt(50) == 0 ? 100_000 : random.nextInt(600)];
        random.nextBytes(value);
        append(new Puts().put(key, value));
        expected.put(Arrays.toString(key), Arrays.hashCode(value));
      }
      if (random.nextInt(800) == 0) {
        beginFile();
      }
      if (random.nextInt(100) == 0) {
        byte[] any = key(random.nextInt(400));
        byte[] value = database.get(any);
        assertThat(value == null ? null : Arrays.hashCode(value))
            .as("seed %d, entry %d", seed, i)
            .isEqualTo(expected.get(Arrays.toString(any)));
      }
    }

    assertThat(scanned()).as("seed %d", seed).isEqualTo(expected);
  }

  @Test
  void a_reader_sees_the_entries_of_the_moment_when_it_began() throws IOException {
    append(new Puts().put(key(1), new byte[] {1}).put(key(2), new byte[] {1}));

    List<Byte> seen =
        database.iterate(cursor -> {
          try {
            append(new Puts().put(key(1), new byte[] {2}).delete(key(2)));
            append(new Puts().put(key(3), new byte[] {2}));
          } catch (IOException e) {
            throw new AssertionError(e);
          }
          cursor.seek(key(0));
          byte first = cursor.next().getValue()[0];
          byte second = cursor.next().getValue()[0];
          assertThat(cursor.hasNext()).isFalse();
          return List.of(first, second);
        });

    assertThat(seen).containsExactly((byte) 1, (byte) 1);
    assertThat(scanned()).hasSize(2);
  }

  @Test
  void leveldb_gets_the_deletions_and_the_values_that_the_filter_keeps_in_their_order()
      throws IOException {
    append(new Puts().put(key(2), sealed(2)).put(key(1), sealed(1)));
    append(new Puts().delete(key(1)));
    append(new Puts().put(key(0), sealed(0)).put(key(1), sealed(1)));
    List<String> left = new ArrayList<>();

    recent
        .oldest()
        .passOn(
            (key, value) -> CheckedValue.number(key, value.get(), 0) != 1,
            (puts, last) -> {
              for (int i = 0; i < puts.size(); i++) {
                left.add((puts.deletes(i) ? "delete " : "put ") + puts.key(i)[2]);
              }
              left.add("up to " + last);
            });

    assertThat(left).containsExactly("put 2", "delete 1", "put 0", "up to 5");
  }

  /** A tree that is not balanced would be too deep for the stack. */
  @Test
  void a_file_takes_many_keys_in_ascending_order_and_many_values_of_one_key() throws IOException {
    Puts puts = new Puts();
    for (int i = 1; i < 60_000; i++) {
      puts.putNumbers(key(i), i).putNumbers(key(0), i);
    }

    append(puts);

    assertThat(database.number(key(0), 0)).isEqualTo(59_999);
    assertThat(database.number(key(31_000), 0)).isEqualTo(31_000);
    assertThat(scanned()).hasSize(60_000);
  }

  private static byte[] sealed(int number) {
    return CheckedValue.ofNumbers(key(number), number);
  }
}
