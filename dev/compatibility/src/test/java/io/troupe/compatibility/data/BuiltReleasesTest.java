package io.troupe.compatibility.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.compatibility.data.Scenario.Engine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Builds each release, and stores fresh data with it. Runs in the profile {@code releases}. */
@EnabledIfSystemProperty(named = Release.BUILDS, matches = ".+")
class BuiltReleasesTest {
  private static final long SEED = Long.getLong("releases.seed", System.nanoTime());

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  @BeforeAll
  static void print_the_seed() {
    System.out.println("-Dreleases.seed=" + SEED);
  }

  static List<Arguments> all() {
    List<Arguments> all = new ArrayList<>();
    for (Release release : Release.ALL) {
      for (Scenario scenario : release.scenarios()) {
        for (Engine engine : Engine.values()) {
          all.add(Arguments.of(release, scenario, engine));
        }
      }
    }
    return all;
  }

  /** Also keeps the data for {@link StoredDataTest}, if none of this kind is kept yet. */
  @ParameterizedTest
  @MethodSource("all")
  void what_a_release_stores_is_read_back(Release release, Scenario scenario, Engine engine)
      throws Exception {
    Path data = directory.resolve("data");
    long seed = SEED + engine.ordinal();
    Release.runJava(
        release.classPath(), log(), Scenario.class, "write", scenario, data, engine, seed);
    if (!Files.exists(release.archive(scenario, engine))) {
      release.pack(scenario, engine, data);
    }

    scenario.check(data, engine);
  }

  /** Entities are left out: their nodes raise the compatibility level. */
  static List<Arguments> withoutEntities() {
    return all().stream()
        .filter(each -> each.get()[0] == Release.LATEST)
        .filter(each -> each.get()[1] == Scenario.JOURNAL || each.get()[1] == Scenario.GROUPS)
        .toList();
  }

  @ParameterizedTest
  @MethodSource("withoutEntities")
  void the_latest_release_reads_back_what_is_stored_today(
      Release release, Scenario scenario, Engine engine) throws Exception {
    Path data = directory.resolve("data");
    Release.runJava(
        Release.todaysClassPath(), log(), Scenario.class, "write", scenario, data, engine, SEED);

    Release.runJava(release.classPath(), log(), Scenario.class, "check", scenario, data, engine);
  }

  /** Keeps them for {@link WrittenBytesTest}, if they are not kept yet. */
  @Test
  void the_kept_encodings_are_those_of_the_latest_release() throws Exception {
    Path written = directory.resolve("encodings.txt");
    Release.runJava(
        Release.LATEST.classPath(), log(), Encodings.class, written, directory.resolve("data"));
    if (!Files.exists(Release.LATEST.encodings())) {
      Files.copy(written, Release.LATEST.encodings());
    }

    assertThat(written).hasSameTextualContentAs(Release.LATEST.encodings());
  }

  private Path log() {
    return directory.resolve("scenario.log");
  }
}
