package io.troupe.actors;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the links to and between the project's pages, and the code that they show. */
class DocumentationTest {
  private static final Path ROOT = Path.of("..");

  private static final Pattern RELATIVE_LINK = Pattern.compile("]\\((?!https?:|#)([^)#\\s]+)");

  private static final Pattern LINK_TO_HEADING =
      Pattern.compile("]\\((?!https?:)([^)#\\s]*)#([^)\\s]+)\\)");

  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

  private static final Pattern NAMED_PAGE = Pattern.compile("\\bdocs/[\\w/-]+\\.md");

  private static final Pattern LEVEL =
      Pattern.compile(
          "(?i)compatibility\\s+level|\\b(at|below|from|needs?|until)\\s+level\\s+[1-9]");

  /** A short hash in running text, with a digit and a letter. */
  private static final Pattern COMMIT =
      Pattern.compile("\\b(?=[a-f]*\\d)(?=\\d*[a-f])[0-9a-f]{7,10}\\b");

  private static final Pattern QUESTION =
      Pattern.compile("/\\*\\*\\s+(\\* )?(What|How|Who|Whom|Whose|Why)\\b");

  private static final List<String> MODULES =
      List.of(
          "protocols",
          "persistence",
          "actors",
          "testkit",
          "dev/simulator",
          "sharding",
          "app",
          "dev/demo");

  static List<Path> pages() throws IOException {
    try (Stream<Path> top = Files.list(ROOT);
        Stream<Path> docs = Files.walk(ROOT.resolve("docs"));
        Stream<Path> bench = Files.list(ROOT.resolve("bench"))) {
      return Stream.of(top, docs, bench)
          .flatMap(files -> files)
          .filter(file -> file.toString().endsWith(".md"))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("pages")
  void every_relative_link_leads_somewhere(Path page) {
    assertThat(RELATIVE_LINK.matcher(withoutCode(page)).results().map(link -> link.group(1)))
        .allSatisfy(link -> assertThat(page.resolveSibling(link)).exists());
  }

  @ParameterizedTest
  @MethodSource("pages")
  void every_link_to_a_heading_finds_it(Path page) {
    assertThat(LINK_TO_HEADING.matcher(read(page)).results())
        .allSatisfy(link ->
            assertThat(anchors(link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1))))
                .as(link.group())
                .contains(link.group(2)));
  }

  @Test
  void every_page_that_a_source_or_a_configuration_names_exists() throws IOException {
    for (Path file : sources()) {
      assertThat(NAMED_PAGE.matcher(read(file)).results().map(MatchResult::group))
          .as(file.toString())
          .allSatisfy(page -> assertThat(ROOT.resolve(page)).exists());
    }
  }

  @Test
  void the_index_lists_every_page_in_the_folders_of_the_manual() throws IOException {
    Path docs = ROOT.resolve("docs");
    List<Path> listed =
        Stream.of(docs.resolve("README.md"), docs.resolve("internals/README.md"))
            .flatMap(index ->
                RELATIVE_LINK
                    .matcher(read(index))
                    .results()
                    .map(link -> index.resolveSibling(link.group(1))))
            .toList();

    assertThat(pages())
        .filteredOn(page -> page.startsWith(docs) && !page.equals(docs.resolve("README.md")))
        .isNotEmpty()
        .isSubsetOf(listed);
  }

  /** Returns the pages that describe only the present release. */
  static Stream<Path> pagesForUsers() throws IOException {
    List<Path> others =
        Stream.of(
                "docs/operate/upgrading.md",
                "CHANGELOG.md",
                "CONTRIBUTING.md",
                "docs/internals",
                "bench")
            .map(ROOT::resolve)
            .toList();
    return pages().stream().filter(page -> others.stream().noneMatch(page::startsWith));
  }

  @ParameterizedTest
  @MethodSource("pagesForUsers")
  void a_page_for_users_names_no_compatibility_level_and_no_commit(Path page) {

    assertThat(
            Stream.concat(
                    LEVEL.matcher(read(page)).results(),
                    COMMIT.matcher(withoutCode(page)).results())
                .map(MatchResult::group))
        .as("%s: move these to docs/operate/upgrading.md", page)
        .isEmpty();
  }

  /** Indentation and line breaks may differ. */
  @ParameterizedTest
  @ValueSource(strings = {"java", "scala"})
  void all_code_on_the_pages_is_from_a_compiled_source(String language) throws IOException {
    List<String> code =
        sources().stream()
            .filter(file -> file.toString().endsWith("." + language))
            .map(file -> withoutSpace(read(file)))
            .toList();

    for (Path page : pages()) {
      for (MatchResult block : blocks(language, page)) {
        String shown = withoutSpace(block.group(1));
        assertThat(code.stream().anyMatch(source -> source.contains(shown)))
            .as("%s shows code that no source has:%n%s", page, block.group(1))
            .isTrue();
      }
    }
  }

  /** The example's own build compiles and tests them. */
  @Test
  void the_code_of_the_move_from_a_database_stands_in_the_example() throws IOException {
    String example;
    try (Stream<Path> files = Files.walk(ROOT.resolve("examples/bank/src/main/java"))) {
      example =
          files
              .filter(file -> file.toString().endsWith(".java"))
              .map(DocumentationTest::read)
              .collect(Collectors.joining())
              .replaceAll("(?m)^ +", "");
    }

    assertThat(blocks("java", ROOT.resolve("docs/reference/copy.md")))
        .hasSize(2)
        .allSatisfy(
            block -> assertThat(example).contains(block.group(1).replaceAll("(?m)^ +", "")));
  }

  /** A reader who copies the files into an empty folder has the example, which CI tests. */
  @Test
  void the_tutorial_shows_every_file_of_its_example_whole() throws IOException {
    Path example = ROOT.resolve("examples/seats");
    Map<Path, String> shown =
        Pattern.compile("(?s)Create `([^`]+)`:\n\n```\\w+\n(.*?)```")
            .matcher(read(ROOT.resolve("docs/start/tutorial.md")))
            .results()
            .collect(Collectors.toMap(it -> example.resolve(it.group(1)), it -> it.group(2)));

    try (Stream<Path> files =
        Stream.concat(Stream.of(example.resolve("pom.xml")), Files.walk(example.resolve("src")))) {
      assertThat(files.filter(Files::isRegularFile)).hasSameElementsAs(shown.keySet());
    }
    shown.forEach((file, text) -> assertThat(file).hasContent(text));
  }

  /** {@code exec:java} runs in Maven's JVM, which has no flags of the project. */
  @ParameterizedTest
  @ValueSource(strings = {"bank", "counters", "parcels", "seats", "shop", "wallets"})
  void each_jvm_of_an_example_has_the_flags_without_which_java_warns(String name) {
    Path example = ROOT.resolve("examples").resolve(name);
    String text = read(example.resolve("pom.xml")) + read(example.resolve("README.md"));

    assertThat(text).contains("<argLine>").doesNotContain("exec:java");
    assertThat(
            Pattern.compile("(?s)<argLine>.*?<|<arguments>.*?<classpath/>|\\{ java .*? -cp ")
                .matcher(text)
                .results()
                .map(MatchResult::group))
        .allSatisfy(jvm ->
            assertThat(jvm)
                .contains(
                    "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow"));
  }

  @Test
  void the_first_page_of_the_javadoc_has_the_configuration_of_the_readme() {
    assertThat(read(ROOT.resolve("sharding/src/main/javadoc/overview.html")))
        .contains(blocks("hocon", ROOT.resolve("README.md")).get(0).group(1));
  }

  @Test
  void the_page_of_alerts_lists_the_rules_in_their_order() {
    List<String> rules = all("alert: (\\w+)", ROOT.resolve("integrations/monitoring/alerts.yml"));

    assertThat(all("(?m)^\\| `(Troupe\\w+)`", ROOT.resolve("docs/reference/alerts.md")))
        .isNotEmpty()
        .isEqualTo(rules);
  }

  /** A reader of "What the log has" must first find out what the thing is. */
  @Test
  void no_javadoc_begins_with_a_question() throws IOException {
    for (String module : MODULES) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/main/java"))) {
        assertThat(files.filter(file -> file.toString().endsWith(".java")))
            .allSatisfy(file -> assertThat(read(file)).doesNotContainPattern(QUESTION));
      }
    }
  }

  private static List<MatchResult> blocks(String language, Path page) {
    return Pattern.compile("(?s)```" + language + "\n(.*?)```")
        .matcher(read(page))
        .results()
        .toList();
  }

  /** Returns the first group of each match in the file. */
  private static List<String> all(String pattern, Path file) {
    return Pattern.compile(pattern).matcher(read(file)).results().map(it -> it.group(1)).toList();
  }

  /** Returns the anchors that GitHub makes of the headings of a page. */
  private static List<String> anchors(Path page) {
    return HEADING
        .matcher(withoutCode(page))
        .results()
        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
        .map(heading -> heading.replaceAll("[^\\w -]", "").replace(' ', '-'))
        .toList();
  }

  /** Returns the Java, Scala, protobuf and configuration files of the modules and the example. */
  private static List<Path> sources() throws IOException {
    List<Path> directories = new ArrayList<>(List.of(ROOT.resolve("conf")));
    try (Stream<Path> top =
        Stream.concat(Files.walk(ROOT, 2), Files.list(ROOT.resolve("dev/system")))) {
      top.map(module -> module.resolve("src")).filter(Files::isDirectory).forEach(directories::add);
    }
    List<Path> sources = new ArrayList<>();
    for (Path directory : directories) {
      try (Stream<Path> files = Files.walk(directory)) {
        files
            .filter(file -> file.toString().matches(".*\\.(java|scala|proto|conf)"))
            .forEach(sources::add);
      }
    }
    return sources;
  }

  private static String withoutCode(Path page) {
    return read(page).replaceAll("(?s)```.*?```", "");
  }

  private static String withoutSpace(String code) {
    StringBuilder rest = new StringBuilder(code.length()); // a pattern is much slower
    for (char each : code.toCharArray()) {
      if (each > ' ') {
        rest.append(each);
      }
    }
    return rest.toString();
  }

  private static String read(Path page) {
    try {
      return Files.readString(page);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
