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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The whole parts of a damaged state database are copied into a new one. */
class StateRebuildTest {
  private static final int BUFFER_BYTES = 64 << 10;
  private static final HexFormat HEX = HexFormat.of();
  private static final List<byte[]> PREFIXES =
      IntStream.range(0, 6).mapToObj(number -> new byte[] {0, (byte) number}).toList();

  private final long seed = Long.getLong("troupe.seed", new Random().nextLong());
  private final Random random = new Random(seed);
  private final Map<String, String> written = new TreeMap<>();

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void the_copy_has_the_newest_values_of_the_prefixes_that_a_flipped_bit_does_not_touch(
      boolean useNative) throws IOException {
    fill(useNative);
    Path table =
        Collections.max(liveTables(), Comparator.comparingLong(it -> it.toFile().length()));
    flipBit(table, random.nextLong(Files.size(table) / 2));

    List<byte[]> whole = PREFIXES.stream().filter(this::isWhole).toList();
    assertThat(whole).as("seed " + seed).hasSizeBetween(1, PREFIXES.size() - 1);
    assertThatThrownBy(() -> rebuild(PREFIXES, useNative))
        .isInstanceOf(JournalException.Damaged.class)
        .hasMessageContaining(table.toString());
    assertThat(table).exists();
    rebuild(whole, useNative);

    written.keySet().removeIf(key -> whole.stream().map(HEX::formatHex).noneMatch(key::startsWith));
    assertThat(entries(useNative)).as("seed " + seed).isEqualTo(written);
    assertThat(directory.resolve("damaged-1").resolve(table.getFileName())).exists();
  }

  @Test
  void an_emptied_table_costs_only_the_prefixes_in_its_range() throws IOException {
    byte[] first = {0, 0, 1};
    byte[] last = {0, 5, 1};
    writeDurably(true, List.of(new StateDatabase.Changes().put(first, new byte[] {7})));
    writeDurably(true, List.of(new StateDatabase.Changes().put(last, new byte[] {8})));
    Path table = liveTables().get(liveTables().size() - 1);
    Files.write(table, new byte[0]);

    assertThatThrownBy(() -> entries(true)).isInstanceOf(JournalException.Damaged.class);
    assertThat(PREFIXES.stream().filter(this::isWhole))
        .containsExactlyElementsOf(PREFIXES.subList(0, 5));
    rebuild(PREFIXES.subList(0, 5), true);

    assertThat(entries(true)).isEqualTo(Map.of("000001", "07"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void damage_in_the_index_or_the_footer_of_a_table_costs_nothing(boolean useNative)
      throws IOException {
    fill(useNative);
    List<Path> tables = liveTables();
    for (int number = 0; number < tables.size(); number++) {
      flipBit(tables.get(number), Files.size(tables.get(number)) - (number % 2 == 0 ? 3 : 60));
    }
    assertThatThrownBy(() -> entries(useNative)).isInstanceOf(JournalException.Damaged.class);

    assertThat(StateDatabase.verify(directory, PREFIXES.get(0))).isFalse();
    rebuild(PREFIXES, useNative);

    assertThat(StateDatabase.verify(directory, PREFIXES.get(0))).isTrue();
    assertThat(entries(useNative)).as("seed " + seed).isEqualTo(written);
  }

  @Test
  void a_crash_leaves_the_old_database_or_the_whole_new_one() throws IOException {
    fill(true);
    Files.createDirectories(directory.resolve("rebuilt"));
    Files.writeString(directory.resolve("rebuilt/CURRENT"), "unfinished");
    assertThat(entries(true)).isEqualTo(written);
    assertThat(directory.resolve("rebuilt")).doesNotExist();

    rebuild(PREFIXES, true);
    Files.move(directory.resolve("db"), directory.resolve("rebuilt"));

    assertThat(entries(true)).isEqualTo(written);
  }

  private void rebuild(List<byte[]> prefixes, boolean useNative) throws IOException {
    StateDatabase.rebuild(directory, "damaged-1", prefixes, useNative, BUFFER_BYTES);
  }

  /** Keys are overwritten and deleted, so that several tables have each. */
  private void fill(boolean useNative) throws IOException {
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
    writeDurably(useNative, all);
  }

  private void writeDurably(boolean useNative, List<StateDatabase.Changes> all) throws IOException {
    try (StateDatabase database = StateDatabase.open(directory, useNative, BUFFER_BYTES)) {
      all.forEach(database::write);
      long mark = database.mark();
      while (!database.isDurable(mark)) {
        database.write(all.get(all.size() - 1)); // until the write buffer is full
      }
    }
  }

  private Map<String, String> entries(boolean useNative) throws IOException {
    Map<String, String> found = new TreeMap<>();
    try (StateDatabase database = StateDatabase.open(directory, useNative, BUFFER_BYTES)) {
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

  private boolean isWhole(byte[] prefix) {
    try {
      StateDatabase.verify(directory, prefix);
      return true;
    } catch (JournalException.Damaged damaged) {
      return false;
    } catch (IOException failed) {
      throw new AssertionError(failed);
    }
  }

  private List<Path> liveTables() throws IOException {
    Map<Long, Path> tables = Manifest.tablesIn(directory.resolve("db"));
    tables.keySet().retainAll(FoundDatabase.tablesOf(directory.resolve("db")).keySet());
    return List.copyOf(tables.values());
  }

  private static void flipBit(Path table, long at) throws IOException {
    try (RandomAccessFile file = new RandomAccessFile(table.toFile(), "rw")) {
      file.seek(at);
      int old = file.read();
      file.seek(at);
      file.write(old ^ 1);
    }
  }
}
