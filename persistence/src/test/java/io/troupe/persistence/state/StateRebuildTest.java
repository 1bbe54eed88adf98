package io.troupe.persistence.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateOptions;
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
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The whole parts of a damaged state database are copied into a new one. */
@Timeout(120)
class StateRebuildTest {
  private static final int BUFFER_BYTES = 64 << 10;
  private static final HexFormat HEX = HexFormat.of();
  private static final List<byte[]> PREFIXES =
      IntStream.range(0, 6)
          .mapToObj(number -> new byte[] {(byte) (number % 2 * 128), (byte) number})
          .toList();

  private final long seed = Long.getLong("seed", 1);
  private final Random random = new Random(seed);
  private final Map<String, String> written = new TreeMap<>();

  @TempDir Path directory;

  @Test
  void the_copy_has_the_newest_values_of_the_prefixes_that_a_flipped_bit_does_not_touch()
      throws IOException {
    fill();
    Path table =
        Collections.max(
            Steps.tablesIn(directory), Comparator.comparingLong(it -> it.toFile().length()));
    flipBit(table, random.nextLong(Files.size(table) / 2));

    List<byte[]> whole = PREFIXES.stream().filter(this::isWhole).toList();
    assertThat(whole).as("seed " + seed).hasSizeBetween(1, PREFIXES.size() - 1);
    assertThatThrownBy(() -> rebuild(PREFIXES))
        .isInstanceOf(JournalException.Damaged.class)
        .hasMessageContaining(table.toString());
    assertThat(table).exists();
    rebuild(whole);

    written.keySet().removeIf(key -> whole.stream().map(HEX::formatHex).noneMatch(key::startsWith));
    assertThat(entries()).as("seed " + seed).isEqualTo(written);
    assertThat(directory.resolve("damaged-1").resolve(table.getFileName())).exists();
  }

  @Test
  void a_crash_leaves_the_old_database_or_the_whole_new_one() throws IOException {
    fill();
    Files.createDirectories(directory.resolve("rebuilt"));
    Files.writeString(directory.resolve("rebuilt/CURRENT"), "unfinished");
    assertThat(entries()).isEqualTo(written);
    assertThat(directory.resolve("rebuilt")).doesNotExist();

    rebuild(PREFIXES);
    Files.move(directory.resolve("db"), directory.resolve("rebuilt"));

    assertThat(entries()).isEqualTo(written);
  }

  @Test
  void a_lost_directory_of_files_is_damage_that_a_rebuild_ends() throws IOException {
    fill();
    Files.move(directory.resolve("db"), directory.resolve("elsewhere"));

    assertThatThrownBy(this::entries)
        .isInstanceOf(JournalException.Damaged.class)
        .hasMessageContaining("is missing");
    rebuild(List.of());

    assertThat(entries()).isEmpty();
  }

  private void rebuild(List<byte[]> prefixes) throws IOException {
    StateDirectory.rebuild(directory, "damaged-1", prefixes, StateOptions.ofBuffer(BUFFER_BYTES));
  }

  /** Keys are overwritten and deleted, so that several tables have each. */
  private void fill() throws IOException {
    List<StateDatabase.Changes> all = new ArrayList<>();
    for (int count = 0; count < 3_000; count++) {
      byte[] prefix = PREFIXES.get(random.nextInt(PREFIXES.size()));
      byte[] key = {prefix[0], prefix[1], 1, 1, (byte) random.nextInt(200)};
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
    writeDurably(all);
  }

  private void writeDurably(List<StateDatabase.Changes> all) throws IOException {
    try (StateDatabase database = Steps.open(directory, BUFFER_BYTES)) {
      all.forEach(database::write);
      long mark = database.mark();
      while (!database.isDurable(mark)) {
        database.write(all.get(all.size() - 1)); // until the write buffer is full
      }
    }
  }

  private Map<String, String> entries() throws IOException {
    Map<String, String> found = new TreeMap<>();
    try (StateDatabase database = Steps.open(directory, BUFFER_BYTES)) {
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
      StateDirectory.verify(directory, prefix);
      return true;
    } catch (JournalException.Damaged damaged) {
      return false;
    } catch (IOException failed) {
      throw new AssertionError(failed);
    }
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
