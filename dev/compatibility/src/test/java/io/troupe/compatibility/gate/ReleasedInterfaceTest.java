package io.troupe.compatibility.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.compatibility.data.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares this build with the listings of every release. */
class ReleasedInterfaceTest {
  static final Path OFFERED = Path.of("src/test/resources/offered");

  /** The listings that the releases below a compatibility level lack. */
  private static final Map<String, Integer> FIRST_LEVEL_WITH =
      Map.of("records.txt", 6, "findings.txt", 6);

  @Test
  void each_directory_of_listings_is_that_of_a_release() throws IOException {
    try (Stream<Path> entries = Files.list(OFFERED)) {
      assertThat(entries.filter(Files::isDirectory))
          .containsExactlyInAnyOrderElementsOf(releasesWith("java.txt"));
    }
  }

  @Test
  void programs_of_every_release_still_compile_and_link() throws IOException {
    List<String> breaks = breaks("java.txt", JavaSignatures::breaks);
    List<Glob> exceptions =
        Glob.linesOf(OFFERED.resolve("exceptions.txt")).stream().map(Glob::new).toList();

    assertNone(
        breaks.stream()
            .filter(line -> exceptions.stream().noneMatch(e -> e.matches(line)))
            .toList());
    assertThat(exceptions)
        .as("each line of exceptions.txt is still needed")
        .allMatch(exception -> breaks.stream().anyMatch(exception::matches));
  }

  @Test
  void record_patterns_of_every_release_still_compile() throws IOException {
    assertThat(breaks("records.txt", RecordComponents::breaks))
        .as(
            "A record pattern names all components, so a released record keeps exactly those that"
                + " it has. Offer a new value through another type or method")
        .isEmpty();
  }

  @Test
  void finding_codes_of_every_release_are_still_there() throws IOException {
    assertNone(breaks("findings.txt", lostIn(FindingCodes.today())));
  }

  @Test
  void command_lines_of_every_release_are_still_understood() throws IOException {
    assertNone(breaks("commands.txt", lostIn(Commands.today())));
  }

  @Test
  void configuration_keys_of_every_release_are_still_there() throws IOException {
    assertNone(breaks("configuration.txt", lostIn(ConfigurationKeys.today())));
  }

  @Test
  void http_requests_of_every_release_get_the_same_status_headers_and_fields(
      @TempDir Path directory) throws Exception {
    try (Routes routes = new Routes(directory)) {
      assertNone(breaks("routes.txt", released -> released.lostIn(routes::answerTo)));
    }
  }

  private static Function<Listing, List<String>> lostIn(Listing today) {
    return released -> released.lostIn(name -> today.subjects().getOrDefault(name, Set.of()));
  }

  /** Returns the breaks of all releases, each line after the name of its release. */
  private static List<String> breaks(String file, Function<Listing, List<String>> compare)
      throws IOException {
    List<String> breaks = new ArrayList<>();
    for (Path release : releasesWith(file)) {
      Listing released = Listing.read(release.resolve(file));
      assertThat(released.subjects()).as("%s of %s", file, release).isNotEmpty();
      compare.apply(released).forEach(line -> breaks.add(release.getFileName() + " " + line));
    }
    return breaks;
  }

  /** Returns the names of the types that any release has offered. */
  static Set<String> releasedTypes() throws IOException {
    Set<String> names = new TreeSet<>();
    for (Path release : releasesWith("java.txt")) {
      names.addAll(Listing.read(release.resolve("java.txt")).subjects().keySet());
    }
    return names;
  }

  private static List<Path> releasesWith(String file) {
    return Release.ALL.stream()
        .filter(release -> release.level() >= FIRST_LEVEL_WITH.getOrDefault(file, 0))
        .map(release -> OFFERED.resolve(release.commit()))
        .toList();
  }

  private static void assertNone(List<String> breaks) {
    if (!breaks.isEmpty()) {
      throw new AssertionError(
          "These changes break programs written against a release. Keep the old beside the new and"
              + " deprecate it, and give a new method of an interface a default:\n"
              + String.join("\n", breaks));
    }
  }
}
