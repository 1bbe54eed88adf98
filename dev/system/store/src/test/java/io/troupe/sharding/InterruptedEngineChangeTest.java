package io.troupe.sharding;

import static io.troupe.testkit.multijvm.Waiting.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.troupe.persistence.DurableFile;
import io.troupe.persistence.ProgressListener;
import io.troupe.persistence.database.Manifest;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateOptions;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The change of one database's engine is stopped at each of its steps. */
@Tag("ci")
class InterruptedEngineChangeTest {
  private static final int ENTRIES = 3;
  private static final int BUFFER_BYTES = 64 << 10;
  private static final String SECRET = "Rumpelstiltskin";
  private static final ProgressListener UNSEEN = (done, total) -> {};

  @TempDir Path directory;

  /** Each entry fills a batch and a write buffer, so a copy that is stopped has written files. */
  private static byte[] value(int number) {
    return (SECRET + number).repeat(70_000).getBytes(UTF_8);
  }

  private static byte[] key(int number) {
    return new byte[] {0, (byte) number};
  }

  private Path filled(TestEngine engine) throws IOException {
    Path state = directory.resolve("state");
    try (StateDatabase database = StateDatabase.open(state, engine.options(BUFFER_BYTES))) {
      for (int number = 0; number < ENTRIES; number++) {
        database.write(new StateDatabase.Changes().put(key(number), value(number)));
      }
      get(database.scrub(List.of(new byte[] {0}))); // writes all to tables
    }
    return state;
  }

  /** The process is halted, so no engine closes its files. */
  @ParameterizedTest
  @CsvSource({"NATIVE, ROCKSDB", "ROCKSDB, NATIVE"})
  void after_a_kill_at_any_step_either_setting_finds_all_entries(TestEngine from, TestEngine to)
      throws Exception {
    Path original = filled(from);
    Set<String> leftBehind = new TreeSet<>();
    // The calls that are left out would stop the same loops at other entries.
    for (int call :
        List.of(ENTRIES, 2 * ENTRIES, 2 * ENTRIES + 2, 2 * ENTRIES + 3, 2 * ENTRIES + 4)) {
      Path killed = copy(original, "killed-" + call);

      assertThat(runChange(List.of(), classPath(), killed, to, call)).endsWith("halted");

      leftBehind.add(copiesIn(killed).toString());
      assertSafeForEarlierReleases(killed);
      assertChangesTo(from, copy(killed, "back-" + call));
      assertChangesTo(to, killed);
    }
    assertThat(leftBehind)
        .containsExactly("[db, rebuilt]", "[db, replaced]", "[rebuilt, replaced]");
  }

  @ParameterizedTest
  @CsvSource({"JAVA, ROCKSDB", "ROCKSDB, JAVA"})
  void after_an_error_at_any_step_the_database_opens_whole(TestEngine from, TestEngine to)
      throws IOException {
    Path original = filled(from);
    for (int call = 1; ; call++) {
      Path state = copy(original, "failed-" + call);
      ProgressListener failing =
          atCall(
              call,
              () -> {
                throw new UncheckedIOException(new IOException("No space left on device"));
              });

      Throwable failure =
          catchThrowable(
              () -> StateDatabase.changeEngine(state, to.options(BUFFER_BYTES), failing));

      assertSafeForEarlierReleases(state);
      assertOpensWhole(state, to);
      if (failure == null) {
        assertThat(call).isEqualTo(2 * ENTRIES + 5);
        return;
      }
      assertThat(failure).hasMessageContaining("No space left");
    }
  }

  @ParameterizedTest
  @CsvSource({"NATIVE, ROCKSDB", "ROCKSDB, NATIVE", "ROCKSDB, JAVA"})
  @EnabledOnOs(OS.LINUX)
  void the_old_files_stay_if_the_system_refuses_the_writes_of_the_new_engine(
      TestEngine from, TestEngine to) throws Exception {
    Path state = filled(from);

    assertThat(runChange(List.of("-Dlimit=true"), classPath(), state, to, 1))
        .contains("File too large");

    assertThat(copiesIn(state)).containsExactly("db");
    assertThat(StateDatabase.engineOf(state)).isEqualTo(from.configuredName());
    assertChangesTo(to, state);
  }

  @Test
  void a_copy_that_lacks_entries_does_not_replace_the_old_files() throws IOException {
    Path state = filled(TestEngine.ROCKSDB);
    Path empty = directory.resolve("empty");
    StateDatabase.open(empty, TestEngine.NATIVE.options(BUFFER_BYTES)).close();
    // The engine goes on writing to its open manifest, while the directory gets an empty one.
    ProgressListener losing =
        atCall(
            1,
            () -> {
              try {
                Files.move(
                    Manifest.fileOf(empty.resolve("db")),
                    Manifest.fileOf(state.resolve("rebuilt")),
                    StandardCopyOption.ATOMIC_MOVE);
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });

    assertThatThrownBy(() ->
            StateDatabase.changeEngine(state, TestEngine.NATIVE.options(BUFFER_BYTES), losing))
        .hasMessageContaining("does not have the entries");

    assertOpensWhole(state, TestEngine.NATIVE);
  }

  @Test
  void without_the_module_the_files_of_rocksdb_are_refused_and_kept() throws Exception {
    Path state = filled(TestEngine.ROCKSDB);
    List<String> without =
        classPath().stream()
            .filter(entry -> !entry.matches(".*(rocksdb.target.classes|rocksdb[^/]*[.]jar)"))
            .toList();
    Files.delete(state.resolve("db/engine-rocksdb")); // as by a tool that copies no empty files

    assertThat(runChange(List.of(), without, state, TestEngine.NATIVE, 1))
        .contains("DataDirectoryException", "was written by rocksdb", "io.troupe:troupe-rocksdb");

    assertChangesTo(TestEngine.NATIVE, state);
  }

  @Test
  void the_ends_that_leveldb_has_cut_off_its_files_are_deleted_with_them() throws IOException {
    Path state = filled(TestEngine.NATIVE);
    Files.writeString(Files.createDirectories(state.resolve("cut")).resolve("MANIFEST"), SECRET);

    assertChangesTo(TestEngine.ROCKSDB, state);
  }

  /**
   * Releases with only LevelDB open format 2. They delete "rebuilt", and do not know "replaced".
   */
  private static void assertSafeForEarlierReleases(Path state) throws IOException {
    if (formatOf(state).equals("state-format=2")) {
      assertThat(StateDatabase.engineOf(state)).isEqualTo("leveldb");
      assertThat(copiesIn(state)).contains("db").doesNotContain("replaced");
    }
  }

  private static String formatOf(Path state) throws IOException {
    return new String(DurableFile.readAll(state.resolve("store")), UTF_8).strip();
  }

  private static List<String> copiesIn(Path state) {
    return Stream.of("db", "rebuilt", "replaced")
        .filter(name -> Files.exists(state.resolve(name)))
        .toList();
  }

  /** Does what the start of a node does. */
  private static void assertChangesTo(TestEngine engine, Path state) throws IOException {
    StateDatabase.open(state, engine.options(BUFFER_BYTES)).close();
    assertThat(copiesIn(state)).containsExactly("db");
    StateDatabase.changeEngine(state, engine.options(BUFFER_BYTES), UNSEEN);
    assertThat(StateDatabase.engineOf(state)).isEqualTo(engine.configuredName());
    assertThat(formatOf(state)).endsWith(engine == TestEngine.ROCKSDB ? "3" : "2");
    assertOpensWhole(state, engine);
  }

  /** Also checks that an erasure reaches every copy of the entries. */
  private static void assertOpensWhole(Path state, TestEngine configured) throws IOException {
    try (StateDatabase database = StateDatabase.open(state, configured.options(BUFFER_BYTES))) {
      for (int number = 0; number < ENTRIES; number++) {
        assertThat(database.get(key(number))).contains(ByteBuffer.wrap(value(number)));
        database.write(new StateDatabase.Changes().delete(key(number)));
      }
      get(database.scrub(List.of(new byte[] {0})));
      assertThat(FileSearch.filesWith(SECRET, state)).isEmpty();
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

  private static List<String> classPath() {
    return List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1));
  }

  /** Runs {@link Change} in another JVM, and returns its output. */
  private String runChange(
      List<String> options, List<String> classPath, Path state, TestEngine to, int call)
      throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Djava.io.tmpdir=" + directory));
    command.addAll(options);
    command.addAll(
        List.of("-cp", String.join(File.pathSeparator, classPath), Change.class.getName()));
    command.addAll(List.of(state.toString(), to.name(), String.valueOf(call)));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("LC_MESSAGES", "C");
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    process.waitFor();
    return output.strip();
  }

  /** Changes the engine, and halts or limits the size of its files at one call of the listener. */
  static final class Change {
    private Change() {}

    public static void main(String[] arguments) {
      Path state = Path.of(arguments[0]);
      StateOptions options = TestEngine.valueOf(arguments[1]).options(BUFFER_BYTES);
      Runnable fault = Boolean.getBoolean("limit") ? Change::limitFiles : () -> halt("halted");
      try {
        StateDatabase.open(state, options).close();
        StateDatabase.changeEngine(state, options, atCall(Integer.parseInt(arguments[2]), fault));
        halt("changed");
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
