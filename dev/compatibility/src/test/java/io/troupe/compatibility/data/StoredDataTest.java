package io.troupe.compatibility.data;

import static io.troupe.compatibility.data.Scenario.EFFECTS;
import static io.troupe.compatibility.data.Scenario.Engine.NATIVE;
import static io.troupe.compatibility.data.Scenario.JOURNAL;

import io.troupe.compatibility.data.Scenario.Engine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Opens the data directories that the releases wrote, which are kept in {@code stored/}. */
@Execution(ExecutionMode.CONCURRENT) // each case mostly waits for its nodes
class StoredDataTest {
  private static final String NAME = "{0}: {1}, written by {2}, read by {3}";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  /** The tiers of the tests. Each case is in one of them. */
  private enum Tier {
    /** The journal of the latest release, and its node that has the most kinds of rows. */
    VERIFY,
    /** All else that the default engine has written and reads, and every other journal. */
    CI,
    /** The nodes on the Java engine, and all changes of the engine. */
    SOAK;

    static Tier of(Release release, Scenario scenario, Engine writer, Engine reader) {
      if (reader != writer || (writer != NATIVE && scenario != JOURNAL)) {
        return SOAK;
      }
      boolean isTypical = scenario == JOURNAL || scenario == EFFECTS;
      return isTypical && release.equals(Release.LATEST) ? VERIFY : CI;
    }
  }

  static List<Arguments> sample() {
    return casesOf(Tier.VERIFY);
  }

  static List<Arguments> ofAllReleases() {
    return casesOf(Tier.CI);
  }

  static List<Arguments> onOtherEngines() {
    return casesOf(Tier.SOAK);
  }

  private static List<Arguments> casesOf(Tier tier) {
    List<Arguments> cases = new ArrayList<>();
    for (Release release : Release.ALL) {
      for (Scenario scenario : release.scenarios()) {
        for (Engine writer : scenario.writers()) {
          for (Engine reader : Engine.values()) {
            if (Tier.of(release, scenario, writer, reader) == tier) {
              cases.add(Arguments.of(release, scenario, writer, reader));
            }
          }
        }
      }
    }
    return cases;
  }

  @ParameterizedTest(name = NAME)
  @MethodSource("sample")
  void it_opens_whole(Release release, Scenario scenario, Engine writer, Engine reader)
      throws Exception {
    release.unpack(scenario, writer, directory);

    scenario.check(directory, reader);
  }

  @ParameterizedTest(name = NAME)
  @MethodSource("ofAllReleases")
  @Tag("ci")
  void the_data_of_every_release_opens_whole(
      Release release, Scenario scenario, Engine writer, Engine reader) throws Exception {
    it_opens_whole(release, scenario, writer, reader);
  }

  @ParameterizedTest(name = NAME)
  @MethodSource("onOtherEngines")
  @Tag("soak")
  void it_opens_whole_on_other_engines(
      Release release, Scenario scenario, Engine writer, Engine reader) throws Exception {
    it_opens_whole(release, scenario, writer, reader);
  }
}
