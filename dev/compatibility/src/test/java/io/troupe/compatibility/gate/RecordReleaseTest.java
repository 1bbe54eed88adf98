package io.troupe.compatibility.gate;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.ClassPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes the listings of the release that {@code -Drecord.release} names, from the classes on the
 * class path. Its directory must have {@code scope.txt}, and the requests in {@code routes.txt}.
 */
@EnabledIfSystemProperty(named = "record.release", matches = ".+")
class RecordReleaseTest {
  private final Path release =
      ReleasedInterfaceTest.OFFERED.resolve(System.getProperty("record.release"));

  @Test
  void the_listings_are_written(@TempDir Path directory) throws Exception {
    Listing types = types(Glob.linesOf(release.resolve("scope.txt")));
    assertThat(types.subjects()).containsKey("io.troupe.actors.Troupe");
    types.write(release.resolve("java.txt"));
    RecordComponents.of(ReleasedInterfaceTest.releasedTypes())
        .write(release.resolve("records.txt"));
    FindingCodes.today().write(release.resolve("findings.txt"));
    Commands.today().write(release.resolve("commands.txt"));
    ConfigurationKeys.today().write(release.resolve("configuration.txt"));
    Listing requests = Listing.read(release.resolve("routes.txt"));
    try (Routes routes = new Routes(directory)) {
      requests.subjects().replaceAll((request, old) -> routes.answerTo(request));
    }
    requests.write(release.resolve("routes.txt"));
  }

  private Listing types(List<String> scope) throws IOException {
    Map<String, Set<String>> types = new TreeMap<>();
    for (ClassPath.ClassInfo found : ClassPath.from(getClass().getClassLoader()).getAllClasses()) {
      String name = found.getName();
      if (name.startsWith("io.troupe.") && isPublished(found) && isInScope(scope, name)) {
        Class<?> type = found.load();
        if (JavaSignatures.isVisible(type)) {
          Set<String> facts = JavaSignatures.toRecord(type);
          facts.removeIf(fact -> !isInScope(scope, name + " " + fact));
          types.put(name, facts);
        }
      }
    }
    return new Listing(types);
  }

  /** Of all test classes, only the contracts for authors of plugins are published. */
  private static boolean isPublished(ClassPath.ClassInfo found) {
    return !found.url().getPath().contains("/test-classes/")
        || found.getPackageName().equals("io.troupe.persistence.contract");
  }

  /** The last rule that matches decides; without one, it is in scope. A fact follows a space. */
  private static boolean isInScope(List<String> rules, String line) {
    boolean isIn = true;
    for (String rule : rules) {
      String pattern = rule.substring(2);
      if (pattern.contains(" ") == line.contains(" ") && new Glob(pattern).matches(line)) {
        isIn = rule.startsWith("+");
      }
    }
    return isIn;
  }
}
