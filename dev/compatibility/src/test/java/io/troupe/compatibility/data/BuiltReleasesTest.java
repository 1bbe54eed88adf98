package io.troupe.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.compatibility.data.Scenario.Engine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Stores fresh data with the jars of each release. */
@NeedsBuiltReleases
@Tag("soak")
@Execution(ExecutionMode.CONCURRENT) // each case mostly waits for its nodes
class BuiltReleasesTest {
  private static final long SEED = Long.getLong("seed", 1);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  @BeforeAll
  static void print_the_seed() {
    System.out.println("-Dseed=" + SEED);
  }

  /** Keeps the data of a new release for {@link StoredDataTest}. */
  @BeforeAll
  static void keep_the_data_that_is_missing(@TempDir Path scratch) throws Exception {
    Release release = Release.LATEST;
    for (Scenario scenario : release.scenarios()) {
      for (Engine engine : scenario.writers()) {
        if (!Files.exists(release.archive(scenario, engine))) {
          Path parent = scratch.resolve(engine.name());
          Build.of(release)
              .run(
                  scratch.resolve("log"),
                  Scenario.command(
                      "write", parent, engine, SEED + engine.ordinal(), List.of(scenario)));
          release.pack(scenario, engine, scenario.in(parent));
        }
      }
    }
  }

  static List<Arguments> scenarios() {
    List<Arguments> cases = new ArrayList<>();
    for (Release release : Release.ALL) {
      for (Scenario scenario : release.scenarios()) {
        scenario.writers().forEach(engine -> cases.add(Arguments.of(release, scenario, engine)));
      }
    }
    return cases;
  }

  /** Each scenario has a JVM of its own, which is killed right after its last write. */
  @ParameterizedTest(name = "{0}: {1}, on {2}")
  @MethodSource("scenarios")
  void what_a_release_stores_is_read_back(Release release, Scenario scenario, Engine engine)
      throws Exception {
    long seed = SEED + engine.ordinal();
    Build.of(release)
        .run(log(), Scenario.command("write", directory, engine, seed, List.of(scenario)));

    scenario.check(scenario.in(directory), engine);
  }

  /** Entities are left out: their nodes may raise the compatibility level. */
  @ParameterizedTest
  @EnumSource
  void the_latest_release_reads_back_what_is_stored_today(Engine engine) throws Exception {
    List<Scenario> scenarios = List.of(Scenario.JOURNAL, Scenario.GROUPS);
    Build.today().run(log(), Scenario.command("write", directory, engine, SEED, scenarios));

    Build.of(Release.LATEST)
        .run(log(), Scenario.command("check", directory, engine, SEED, scenarios));
  }

  /** Keeps them for {@link WrittenBytesTest}, if they are not kept yet. */
  @Test
  void the_kept_encodings_are_those_of_the_latest_release() throws Exception {
    Path written = directory.resolve("encodings.txt");
    Build.of(Release.LATEST)
        .run(log(), List.of(Encodings.class.getName(), written, directory.resolve("data")));
    if (!Files.exists(Release.LATEST.encodings())) {
      Files.copy(written, Release.LATEST.encodings());
    }

    assertThat(written).hasSameTextualContentAs(Release.LATEST.encodings());
  }

  private Path log() {
    return directory.resolve("scenario.log");
  }
}
