package io.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.persistence.JournalException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The whole parts of a damaged state database are copied into a new one. A subclass has a static
 * method {@code engines}.
 */
@Timeout(120)
public abstract class StateRebuildContract {
  private static final int BUFFER_BYTES = 64 << 10;
  private static final HexFormat HEX = HexFormat.of();
  protected static final List<byte[]> PREFIXES =
      IntStream.range(0, 6).mapToObj(number -> new byte[] {0, (byte) number}).toList();

  protected final long seed = Long.getLong("seed", 1);
  private final Random random = new Random(seed);
  protected final Map<String, String> written = new TreeMap<>();

  @TempDir protected Path directory;

  @ParameterizedTest
  @MethodSource("engines")
  void the_copy_has_the_newest_values_of_the_prefixes_that_a_flipped_bit_does_not_touch(
      TestedEngine engine) throws IOException {
    fill(engine);
    Path table =
        Collections.max(liveTables(), Comparator.comparingLong(it -> it.toFile().length()));
    flipBit(table, random.nextLong(Files.size(table) / 2));

    List<byte[]> whole = PREFIXES.stream().filter(this::isWhole).toList();
    assertThat(whole).as("seed " + seed).hasSizeBetween(1, PREFIXES.size() - 1);
    assertThatThrownBy(() -> rebuild(PREFIXES, engine))
        .isInstanceOf(JournalException.Damaged.class)
        .hasMessageContaining(table.toString());
    assertThat(table).exists();
    rebuild(whole, engine);

    written.keySet().removeIf(key -> whole.stream().map(HEX::formatHex).noneMatch(key::startsWith));
    assertThat(entries(engine)).as("seed " + seed).isEqualTo(written);
    assertThat(directory.resolve("damaged-1").resolve(table.getFileName())).exists();
  }

  @ParameterizedTest
  @MethodSource("engines")
  void a_crash_leaves_the_old_database_or_the_whole_new_one(TestedEngine engine)
      throws IOException {
    fill(engine);
    Files.createDirectories(directory.resolve("rebuilt"));
    Files.writeString(directory.resolve("rebuilt/CURRENT"), "unfinished");
    assertThat(entries(engine)).isEqualTo(written);
    assertThat(directory.resolve("rebuilt")).doesNotExist();

    rebuild(PREFIXES, engine);
    Files.move(directory.resolve("db"), directory.resolve("rebuilt"));

    assertThat(entries(engine)).isEqualTo(written);
  }

  protected void rebuild(List<byte[]> prefixes, TestedEngine engine) throws IOException {
    StateDatabase.rebuild(directory, "damaged-1", prefixes, engine.options(BUFFER_BYTES));
  }

  /** Keys are overwritten and deleted, so that several tables have each. */
  protected void fill(TestedEngine engine) throws IOException {
    List<StateDatabase.Changes> all = new ArrayList<>();
    for (int count = 0; count < 3_000; count++) {
      byte[] key = {0, (byte) random.nextInt(PREFIXES.size()), 1, (byte) random.nextInt(200)};
      byte[] value = new byte[random.nextInt(200)];
      random.nextBytes(value);
      if (random.nextInt(5) == 0) {
        all.add(new StateDatabase.Changes().delete(key));
        written.remove(HEX.formatHex(key));
      } else {
        all.add(new StateDatabase.Changes().put(key, value));
        written.put(HEX.formatHex(key), HEX.formatHex(value));
      }
    }
    writeDurably(engine, all);
  }

  protected void writeDurably(TestedEngine engine, List<StateDatabase.Changes> all)
      throws IOException {
    try (StateDatabase database = engine.open(directory, BUFFER_BYTES)) {
      all.forEach(database::write);
      long mark = database.mark();
      while (!database.isDurable(mark)) {
        database.write(all.get(all.size() - 1)); // until the write buffer is full
      }
    }
  }

  protected Map<String, String> entries(TestedEngine engine) throws IOException {
    Map<String, String> found = new TreeMap<>();
    try (StateDatabase database = engine.open(directory, BUFFER_BYTES)) {
      database.scan(
          new byte[0],
          (key, value) -> {
            byte[] bytes = new byte[value.remaining()];
            value.get(bytes);
            found.put(HEX.formatHex(key), HEX.formatHex(bytes));
            return true;
          });
    }
    return found;
  }

  protected boolean isWhole(byte[] prefix) {
    try {
      StateDatabase.verify(directory, prefix);
      return true;
    } catch (JournalException.Damaged damaged) {
      return false;
    } catch (IOException failed) {
      throw new AssertionError(failed);
    }
  }

  protected static void flipBit(Path table, long at) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
      file.seek(at);
      int old = file.read();
      file.seek(at);
      file.write(old ^ 1);
    }
  }

  /** Returns the tables that the closed database uses, the oldest first. */
  protected abstract List<Path> liveTables() throws IOException;
}
