package io.troupe.persistence.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.troupe.persistence.DataDirectoryException;
import io.troupe.persistence.DurableFile;
import io.troupe.persistence.JournalException;
import io.troupe.persistence.ProgressListener;
import io.troupe.persistence.contract.FileTexts;
import io.troupe.persistence.database.Manifest;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateDatabase.Changes;
import io.troupe.persistence.database.StateOptions;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of an earlier release are converted, and that is stopped at each of its steps. */
@Tag("ci")
class ConversionTest {
  private static final int ENTRIES = 3;
  private static final StateOptions OPTIONS = StateOptions.ofBuffer(64 << 10);
  private static final String SECRET = "Rumpelstiltskin";
  private static final ProgressListener UNSEEN = (_, _) -> {};
  private static final HexFormat HEX = HexFormat.of();
  private static final byte[] MARK = HEX.parseHex("ff7a1c93e5b04d68a2c7f1593b8e06d401");

  @TempDir Path directory;

  /** Two entries fill a table, so a copy that is stopped has written files. */
  private static byte[] value(int number) {
    return (SECRET + number).repeat(70_000).getBytes(UTF_8);
  }

  private static byte[] key(int number) {
    return new byte[] {0, (byte) number, 1};
  }

  private static byte[] prefix(int number) {
    return new byte[] {0, (byte) number};
  }

  /** Has a table for each entry. */
  private Path filled(EarlierFiles kind) throws IOException {
    Path state = directory.resolve("state");
    kind.write(
        state,
        IntStream.range(0, ENTRIES).mapToObj(it -> new Changes().put(key(it), value(it))).toList());
    return state;
  }

  /** The process is halted, so RocksDB closes no file. */
  @ParameterizedTest
  @EnumSource(names = {"NATIVE", "ROCKSDB"})
  void after_a_kill_at_any_step_the_next_start_finds_all_entries(EarlierFiles kind)
      throws Exception {
    Path original = filled(kind);
    Set<String> leftBehind = new TreeSet<>();
    // The calls that are left out would stop the same loops at other entries.
    for (int call : List.of(ENTRIES, 2 * ENTRIES + 2, 2 * ENTRIES + 3, 2 * ENTRIES + 4)) {
      Path killed = copy(original, "killed-" + call);
      assertThat(runConversion(List.of(), killed, call)).endsWith("halted");

      leftBehind.add(copiesIn(killed).toString());
      assertConverts(killed);
    }
    assertThat(leftBehind)
        .containsExactly("[db, rebuilt]", "[db, replaced]", "[rebuilt, replaced]");
  }

  @ParameterizedTest
  @EnumSource(names = {"JAVA", "ROCKSDB"})
  void after_an_error_at_any_step_the_next_start_finds_all_entries(EarlierFiles kind)
      throws IOException {
    Path original = filled(kind);
    for (int call = 1; ; call++) {
      Path state = copy(original, "failed-" + call);
      ProgressListener failing =
          atCall(
              call,
              () -> {
                throw new UncheckedIOException(new IOException("No space left on device"));
              });

      Throwable failure = catchThrowable(() -> StateDirectory.convert(state, OPTIONS, failing));

      if (call <= 2 * ENTRIES) {
        assertUnchanged(state, original);
      }
      assertConverts(state);
      if (failure == null) {
        assertThat(call).isEqualTo(2 * ENTRIES + 5);
        return;
      }
      assertThat(failure).hasMessageContaining("No space left");
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void the_old_files_stay_if_the_system_refuses_the_writes_of_rocksdb() throws Exception {
    Path state = filled(EarlierFiles.NATIVE);
    Path original = copy(state, "original");

    assertThat(runConversion(List.of("-Dlimit=true"), state, 1)).contains("File too large");

    assertUnchanged(state, original);
  }

  @Test
  void a_copy_that_lacks_entries_does_not_replace_the_old_files() throws IOException {
    Path state = filled(EarlierFiles.NATIVE);
    Path original = copy(state, "original");
    ProgressListener losing =
        atCall(
            ENTRIES,
            () ->
                Stream.of(Objects.requireNonNull(state.resolve("rebuilt").toFile().listFiles()))
                    .filter(file -> file.getName().endsWith(".sst"))
                    .forEach(File::delete));

    assertThatThrownBy(() -> StateDirectory.convert(state, OPTIONS, losing))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("does not have the entries");

    assertUnchanged(state, original);
  }

  @Test
  void rocksdb_is_known_without_its_label_which_some_tools_do_not_copy() throws IOException {
    Path state = filled(EarlierFiles.ROCKSDB);
    Files.delete(state.resolve("db/engine-rocksdb"));

    assertConverts(state);
  }

  @Test
  void the_ends_that_leveldb_has_cut_off_its_files_are_deleted_with_them() throws IOException {
    Path state = filled(EarlierFiles.NATIVE);
    Files.writeString(Files.createDirectories(state.resolve("cut")).resolve("MANIFEST"), SECRET);

    assertConverts(state);
  }

  @ParameterizedTest
  @EnumSource
  void damage_stops_it_and_a_rebuild_converts_the_whole_prefixes(EarlierFiles kind)
      throws IOException {
    Path state = filled(kind);
    flipBit(List.copyOf(Manifest.tablesIn(state.resolve("db")).values()).getFirst(), 5_000);
    Path original = copy(state, "original");

    assertThatThrownBy(() -> StateDirectory.convert(state, OPTIONS, UNSEEN))
        .isInstanceOf(JournalException.Damaged.class);
    assertUnchanged(state, original);
    assertThatThrownBy(() -> StateDirectory.verify(state, prefix(0)))
        .isInstanceOf(JournalException.Damaged.class);
    assertThat(StateDirectory.verify(state, prefix(2))).isTrue();

    StateDirectory.rebuild(state, "damaged-1", List.of(prefix(2)), OPTIONS);
    assertThat(entriesOf(state)).containsOnlyKeys(HEX.formatHex(key(2)));
    assertThat(state.resolve("damaged-1/CURRENT")).exists();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 60})
  void damage_in_the_footer_or_the_index_of_a_table_of_leveldb_costs_nothing(int fromEnd)
      throws IOException {
    Path state = filled(EarlierFiles.NATIVE);
    for (Path table : Manifest.tablesIn(state.resolve("db")).values()) {
      flipBit(table, Files.size(table) - fromEnd);
    }

    assertThat(StateDirectory.verify(state, prefix(0))).isFalse();
    assertConverts(state);
  }

  /** The value of the second key lies before that of the first. Shard 8 was being replaced. */
  @ParameterizedTest
  @EnumSource
  void large_values_return_to_their_places(EarlierFiles kind) throws IOException {
    Path state = directory.resolve("state");
    Changes stored = new Changes().put(HEX.parseHex("0000000761"), new byte[] {9});
    Map<String, String> expected = new TreeMap<>(Map.of("0000000761", "09"));
    for (String rest : List.of("6441", "644100", "6442", "7100")) {
      stored
          .put(HEX.parseHex("00000007" + rest), MARK)
          .put(HEX.parseHex("00000007f0" + rest), new byte[0])
          .put(HEX.parseHex("00000007f1" + rest + "00"), new byte[4 << 10])
          .put(HEX.parseHex("00000007f1" + rest + "01"), HEX.parseHex(rest.repeat(9_000)))
          .put(HEX.parseHex("00000007f1" + rest + "02"), new byte[0]);
      expected.put("00000007" + rest, rest.repeat(9_000));
    }
    stored.put(HEX.parseHex("000000086441"), MARK).put(HEX.parseHex("000000086442"), MARK);
    kind.write(state, List.of(stored, new Changes().delete(HEX.parseHex("000000086442"))));

    StateDirectory.convert(state, OPTIONS, UNSEEN);

    assertThat(entriesOf(state)).isEqualTo(expected);
  }

  @Test
  void a_large_value_that_is_missing_in_a_whole_shard_is_damage() throws IOException {
    Path state = directory.resolve("state");
    Changes stored =
        new Changes()
            .put(HEX.parseHex("0000000761"), new byte[8])
            .put(HEX.parseHex("0000000764"), MARK);
    EarlierFiles.NATIVE.write(state, List.of(stored));

    assertThatThrownBy(() -> StateDirectory.convert(state, OPTIONS, UNSEEN))
        .isInstanceOf(JournalException.Damaged.class)
        .hasMessageContaining("a large value is missing");
  }

  private static Map<String, String> entriesOf(Path state) throws IOException {
    Map<String, String> found = new TreeMap<>();
    try (StateDatabase database = StateDirectory.open(state, OPTIONS)) {
      database.scan(
          new byte[0],
          (key, value) -> {
            byte[] bytes = new byte[value.remaining()];
            value.get(bytes);
            return found.put(HEX.formatHex(key), HEX.formatHex(bytes)) == null;
          });
    }
    return found;
  }

  private static void flipBit(Path table, long at) throws IOException {
    byte[] bytes = Files.readAllBytes(table);
    bytes[(int) at] ^= 1;
    Files.write(table, bytes);
  }

  /** So the earlier release still opens it. */
  private static void assertUnchanged(Path state, Path original) throws IOException {
    assertThat(copiesIn(state)).containsExactly("db");
    try (Stream<Path> files = Files.walk(original)) {
      for (Path file :
          files.filter(Files::isRegularFile).filter(it -> !it.endsWith("lock")).toList()) {
        assertThat(Files.mismatch(file, state.resolve(original.relativize(file))))
            .as("%s", file)
            .isEqualTo(-1);
      }
    }
    assertThatThrownBy(() -> StateDirectory.open(state, OPTIONS))
        .isInstanceOf(DataDirectoryException.class);
  }

  private static List<String> copiesIn(Path state) {
    return Stream.of("db", "rebuilt", "replaced")
        .filter(name -> Files.exists(state.resolve(name)))
        .toList();
  }

  /** Does what the start of a node does. Also checks that an erasure reaches every copy. */
  private static void assertConverts(Path state) throws IOException {
    StateDirectory.convert(state, OPTIONS, UNSEEN);
    assertThat(DurableFile.readAll(state.resolve("store")))
        .asString(UTF_8)
        .isEqualTo("state-format=4\n");
    try (StateDatabase database = StateDirectory.open(state, OPTIONS)) {
      assertThat(copiesIn(state)).containsExactly("db");
      for (int number = 0; number < ENTRIES; number++) {
        assertThat(database.get(key(number))).contains(ByteBuffer.wrap(value(number)));
        database.write(new Changes().delete(key(number)));
      }
      database.scrub(List.of(new byte[] {0})).toCompletableFuture().join();
      assertThat(FileTexts.filesWith(SECRET, state)).isEmpty();
    }
  }

  private Path copy(Path from, String name) throws IOException {
    Path to = directory.resolve(name);
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
    return to;
  }

  private static ProgressListener atCall(int call, Runnable action) {
    AtomicInteger calls = new AtomicInteger();
    return (done, total) -> {
      if (calls.incrementAndGet() == call) {
        action.run();
      }
    };
  }

  /** Runs {@link Conversion} in another JVM, and returns its output. */
  private String runConversion(List<String> options, Path state, int call) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Djava.io.tmpdir=" + directory));
    command.addAll(options);
    command.addAll(
        List.of("-cp", System.getProperty("java.class.path"), Conversion.class.getName()));
    command.addAll(List.of(state.toString(), String.valueOf(call)));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("LC_MESSAGES", "C");
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    process.waitFor();
    return output.strip();
  }

  /** Converts a state, and halts or limits the size of its files at one call of the listener. */
  static final class Conversion {
    private Conversion() {}

    public static void main(String[] arguments) {
      Path state = Path.of(arguments[0]);
      Runnable fault = Boolean.getBoolean("limit") ? Conversion::limitFiles : () -> halt("halted");
      try {
        StateDirectory.convert(state, OPTIONS, atCall(Integer.parseInt(arguments[1]), fault));
        halt("converted");
      } catch (IOException | RuntimeException failed) {
        halt(failed.toString());
      }
    }

    private static void halt(String words) {
      System.out.println(words);
      Runtime.getRuntime().halt(0);
    }

    private static void limitFiles() {
      try {
        new ProcessBuilder("prlimit", "--pid=" + ProcessHandle.current().pid(), "--fsize=100000")
            .inheritIO()
            .start()
            .onExit()
            .join();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
