package setups;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Links Troupe's jars, and the modules of Pekko that they bring, on the setups' class paths. */
class LinkageTest {
  /** Troupe's own code, and the modules that are released apart from Pekko's core. */
  private static final Pattern CHECKED =
      Pattern.compile("troupe-(?!shaded|leveldb).*|pekko-(projection|management|http|parsing).*");

  @ParameterizedTest
  @ValueSource(
      strings = {"trial", "oldest-pekko", "oldest-queries", "scala3", "old-slf4j", "spring-boot"})
  void all_links_but_for_the_known_gaps(String setup) throws IOException {
    List<String> faults = new ArrayList<>();
    try (Linkage linkage = new Linkage(Built.libraries(setup))) {
      for (String jar : Built.libraries(setup)) {
        if (CHECKED.matcher(Built.name(jar)).matches()) {
          faults.addAll(linkage.faultsOf(jar));
        }
      }
    }

    for (Pattern gap : knownGaps(setup)) {
      if (!faults.removeIf(gap.asPredicate())) {
        faults.add("known-gaps.txt has a line that no fault matches: " + gap);
      }
    }
    assertThat(faults).withFailMessage("%s:%n%s", setup, String.join("\n", faults)).isEmpty();
  }

  private static List<Pattern> knownGaps(String setup) throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/known-gaps.txt")).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(line -> line.split(": ", 2))
        .filter(parts -> setup.matches(parts[0]))
        .map(parts -> Pattern.compile(parts[1]))
        .toList();
  }
}
