package io.troupe.demo.reference;

import static io.troupe.demo.reference.Markdown.code;
import static io.troupe.demo.reference.Markdown.paragraph;
import static io.troupe.demo.reference.Markdown.row;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the keys in the libraries' {@code reference.conf}, with their defaults and comments. Leaves
 * out the keys that only wire Troupe together.
 */
final class SettingList {
  /** Each section directly in one of these gets a heading. */
  private static final Set<String> DIVIDED =
      Set.of("troupe", "troupe.sharding", "troupe.persistence", "troupe.persistence.leveldb");

  /**
   * The names that make a key or a whole section wiring: the classes to load, dispatchers, and
   * Pekko's guards around a plugin. A guard's {@code call-timeout} is a setting: writes fail by it.
   */
  private static final Pattern WIRING =
      Pattern.compile(
          "modules|(.+-)?(class|dispatcher)"
              + "|max-failures|reset-timeout|replay-filter|write-response-global-order");

  private static final Pattern KEY_AND_DEFAULT =
      Pattern.compile("(?m)^\\| `(troupe\\.[\\w.-]+)` \\|[^|]*\\|");

  private final Config config;
  private final Map<String, String> sections = new TreeMap<>();

  SettingList(Path root) throws IOException {
    try (Stream<Path> modules =
        Stream.concat(Files.list(root), Files.list(root.resolve("integrations")))) {
      config =
          modules
              .map(module -> module.resolve("src/main/resources/reference.conf"))
              .filter(Files::exists)
              .sorted()
              .map(file -> ConfigFactory.parseFile(file.toFile()))
              .reduce(ConfigFactory.empty(), Config::withFallback)
              .withoutPath("troupe.app");
    }
    addSection("troupe", config.getObject("troupe"));
  }

  String sections() {
    return String.join("", sections.values());
  }

  /** Returns the whole name of each key below {@code troupe}, also of the wiring. */
  List<String> keys() {
    return config.withOnlyPath("troupe").entrySet().stream().map(Map.Entry::getKey).toList();
  }

  static boolean isWiring(String path) {
    return ConfigUtil.splitPath(path).stream().anyMatch(WIRING.asMatchPredicate());
  }

  /** Puts the default into each row that begins with a whole key. Throws if the key is unknown. */
  String withDefaults(String page) {
    return KEY_AND_DEFAULT
        .matcher(page)
        .replaceAll(it ->
            Matcher.quoteReplacement(
                row(code(it.group(1)), shown(config.getValue(it.group(1)))).strip()));
  }

  private void addSection(String path, ConfigObject section) {
    List<String> rows = new ArrayList<>();
    for (String key : keysOf(section)) {
      if (section.get(key) instanceof ConfigObject inner && DIVIDED.contains(path)) {
        addSection(path + "." + key, inner);
      } else {
        addRows(key, section.get(key), rows);
      }
    }
    String body = paragraph(commentOf(section)) + Markdown.table(rows, "key", "default", "meaning");
    if (!body.isEmpty()) {
      sections.put(path, paragraph("### " + path) + body);
    }
  }

  private static void addRows(String key, ConfigValue value, List<String> rows) {
    if (value instanceof ConfigObject inner) {
      if (!commentOf(inner).isEmpty()) {
        rows.add(row(code(key), "", commentOf(inner)));
      }
      keysOf(inner).forEach(it -> addRows(key + "." + it, inner.get(it), rows));
    } else {
      rows.add(row(code(key), shown(value), commentOf(value)));
    }
  }

  /** Returns the keys that are no wiring and have a value, in the order of their file. */
  private static List<String> keysOf(ConfigObject section) {
    return section.keySet().stream()
        .filter(key -> !isWiring(key) && section.get(key).valueType() != ConfigValueType.NULL)
        .sorted()
        .sorted(Comparator.comparingInt(key -> section.get(key).origin().lineNumber()))
        .toList();
  }

  private static String shown(ConfigValue value) {
    return code(value.render(ConfigRenderOptions.concise()).replaceAll("^\"([\\w .-]+)\"$", "$1"));
  }

  /** An indented line of a comment is an example, and keeps a line of its own. */
  private static String commentOf(ConfigValue value) {
    return value.origin().comments().stream()
        .map(line -> line.startsWith("   ") ? example(line) : Markdown.text(line))
        .collect(Collectors.joining(" "));
  }

  private static String example(String line) {
    String[] parts = line.strip().split(" {2,}", 2);
    return "<br>" + code(parts[0]) + (parts.length == 1 ? "" : ": " + Markdown.text(parts[1]));
  }
}
