package io.troupe.compatibility.data;

import static io.troupe.compatibility.data.Scenario.Engine.JAVA;
import static io.troupe.compatibility.data.Scenario.Engine.NATIVE;
import static io.troupe.compatibility.data.Scenario.GROUPS;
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
@Tag("nodes")
class StoredDataTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  /** Returns every journal and one cluster of each kind; in the profile, all with both engines. */
  static List<Arguments> stored() {
    boolean takesAll = System.getProperty(Release.BUILDS) != null;
    List<Arguments> all = new ArrayList<>();
    for (Release release : Release.ALL) {
      for (Scenario scenario : release.scenarios()) {
        for (Engine writer : Engine.values()) {
          boolean isUsual =
              scenario == JOURNAL
                  || (scenario == Scenario.EFFECTS && writer == NATIVE)
                  || (release != Release.LATEST && writer == (scenario == GROUPS ? JAVA : NATIVE));
          for (Engine reader : Engine.values()) {
            if (takesAll || (isUsual && reader == writer)) {
              all.add(Arguments.of(release, scenario, writer, reader));
            }
          }
        }
      }
    }
    return all;
  }

  @ParameterizedTest(name = "{0}: {1}, written by {2}, read by {3}")
  @MethodSource("stored")
  @Execution(ExecutionMode.CONCURRENT) // each mostly waits for its nodes
  void it_opens_whole(Release release, Scenario scenario, Engine writer, Engine reader)
      throws Exception {
    release.unpack(scenario, writer, directory);

    scenario.check(directory, reader);
  }
}
