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
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  /** Returns every journal, and the node of the latest release that has the most kinds of rows. */
  static List<Arguments> sample() {
    return stored(true);
  }

  /** With {@code releases.rest}, returns the nodes of earlier releases that change their engine. */
  static List<Arguments> others() {
    return stored(false);
  }

  private static List<Arguments> stored(boolean takesSample) {
    List<Arguments> cases = new ArrayList<>();
    for (Release release : Release.ALL) {
      for (Scenario scenario : release.scenarios()) {
        for (Engine writer : scenario.writers()) {
          boolean isTypical =
              scenario == JOURNAL
                  || (release.equals(Release.LATEST) && scenario == EFFECTS && writer == NATIVE);
          for (Engine reader : Engine.values()) {
            boolean isInSample = isTypical && reader == writer;
            boolean isInRest =
                reader != writer && scenario != JOURNAL && !release.equals(Release.LATEST);
            if (takesSample ? isInSample : !isInSample && isInRest == Release.TRIES_REST) {
              cases.add(Arguments.of(release, scenario, writer, reader));
            }
          }
        }
      }
    }
    return cases;
  }

  @ParameterizedTest(name = "{0}: {1}, written by {2}, read by {3}")
  @MethodSource("sample")
  void it_opens_whole(Release release, Scenario scenario, Engine writer, Engine reader)
      throws Exception {
    release.unpack(scenario, writer, directory);

    scenario.check(directory, reader);
  }

  @ParameterizedTest(name = "{0}: {1}, written by {2}, read by {3}")
  @MethodSource("others")
  @Tag("ci")
  @Tag("sampled")
  void all_else_opens_whole(Release release, Scenario scenario, Engine writer, Engine reader)
      throws Exception {
    it_opens_whole(release, scenario, writer, reader);
  }
}
