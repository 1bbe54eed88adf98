package io.troupe.persistence.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.database.StateDatabase;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A process of its own loads the native library, writes, and is killed. */
@Tag("ci")
@Timeout(600)
@DisabledOnOs(OS.WINDOWS)
class OtherProcessTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final int KILLS = Integer.getInteger("tests.kills", 4);
  private static final String DURABLE = "durable ";

  @TempDir Path directory;

  /** Writes until nobody listens, and prints each step that has become durable. */
  static final class Writer {
    public static void main(String[] arguments) throws IOException {
      try (StateDatabase database = Steps.open(Path.of(arguments[0]), Steps.BUFFER_BYTES)) {
        while (!System.out.checkError()) {
          Steps.write(database, 1);
          int step = Steps.applied(database);
          long mark = database.mark();
          while (!database.isDurable(mark)) {
            Steps.write(database, 1);
          }
          System.out.println(DURABLE + step);
        }
      }
    }
  }

  @Test
  void a_kill_leaves_all_durable_changes_and_no_copy_of_the_library() throws Exception {
    System.out.println("-Dseed=" + SEED);
    Random random = new Random(SEED);
    Path temporary = Files.createDirectory(directory.resolve("tmp"));
    for (int kill = 0; kill < KILLS; kill++) {
      int durable = killAfter(1 + random.nextInt(40), "-Djava.io.tmpdir=" + temporary);
      try (StateDatabase database = Steps.open(directory.resolve("state"), Steps.BUFFER_BYTES)) {
        assertThat(Steps.assertWhole(database)).isGreaterThanOrEqualTo(durable);
      }
    }
    assertThat(temporary).isEmptyDirectory();
  }

  @Test
  void the_library_loads_without_a_temporary_directory() throws Exception {
    assertThat(killAfter(1, "-Djava.io.tmpdir=" + directory.resolve("missing"))).isPositive();
  }

  @Test
  void a_library_that_does_not_link_is_named_with_the_fix() throws Exception {
    Process writer = start("-Dos.arch=s390x");
    try (BufferedReader output = writer.inputReader()) {
      assertThat(output.lines().limit(50))
          .anySatisfy(line ->
              assertThat(line)
                  .contains("native library of RocksDB", "s390x", "ROCKSDB_SHAREDLIB_DIR"));
    } finally {
      writer.destroyForcibly().waitFor();
    }
  }

  /** Returns the last step that the writer has called durable. */
  private int killAfter(int reports, String option) throws Exception {
    Process writer = start(option);
    try (BufferedReader output = writer.inputReader()) {
      int durable = 0;
      int seen = 0;
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        if (!line.startsWith(DURABLE)) {
          System.out.println(line);
          continue;
        }
        durable = Integer.parseInt(line.substring(DURABLE.length()));
        if (++seen == reports) {
          writer.toHandle().destroyForcibly(); // leaves its output readable
        }
      }
      assertThat(seen).isGreaterThanOrEqualTo(reports);
      return durable;
    } finally {
      writer.destroyForcibly().waitFor();
    }
  }

  private Process start(String option) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            option,
            "-cp",
            System.getProperty("java.class.path"),
            Writer.class.getName(),
            directory.resolve("state").toString())
        .redirectErrorStream(true)
        .start();
  }
}
