package io.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * The reader of a log line or an error has the operator's command, and no checkout or compiler. A
 * message recommends a command in backticks, and this test parses it.
 */
class RecommendedCommandsTest {
  /** They run only in a checkout, or are not published. */
  private static final Set<String> NO_LIBRARIES = Set.of("app", "demo", "bench", "simulator");

  private static final Pattern TOKEN =
      Pattern.compile(
          "\"\"\"(?<block>.*?)\"\"\"|\"(?<text>(?:[^\"\\\\\n"
              + "]++|\\\\.)*+)\"|'(?:[^'\\\\]|\\\\.\\w*)'|//[^\n"
              + "]*|/\\*.*?\\*/",
          Pattern.DOTALL);
  private static final Pattern OUT_OF_REACH =
      Pattern.compile("\\./troupe\\b|ShardingAdmin[.#][a-z]");
  private static final Pattern QUOTED = Pattern.compile("`troupe ([^`]*)`");
  private static final Pattern IN_BLOCK =
      Pattern.compile("(?m)^ *(?:\\$ )?troupe ([a-z].*?)(?: +[#|>&].*|  .*)?$");

  private final CommandLine commandLine = new OperatorCommand(Map.of()).commandLine();

  @Test
  void each_command_in_a_message_is_complete_and_understood() throws IOException {
    List<String> found = new ArrayList<>();
    List<String> mistakes = new ArrayList<>();
    for (Path source : librarySources()) {
      String text = Files.readString(source);
      if (Stream.of("`troupe", "./troupe", "ShardingAdmin").noneMatch(text::contains)) {
        continue;
      }
      String messages = messagesOf(text);
      messages
          .lines()
          .filter(OUT_OF_REACH.asPredicate())
          .forEach(line -> mistakes.add(source + " is out of reach: " + line));
      for (String command : all(QUOTED, messages)) {
        found.add(command);
        try {
          parse(command);
        } catch (ParameterException e) {
          mistakes.add(source + ": " + command + ": " + e.getMessage());
        }
      }
    }
    assertThat(mistakes).isEmpty();
    assertThat(found).anyMatch(command -> command.startsWith("nodes replace "));
  }

  /** A sentence may name a command without its arguments. */
  @Test
  void each_command_in_the_manual_is_understood() throws IOException {
    List<String> mistakes = new ArrayList<>();
    List<String> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("../../docs"))) {
      for (Path page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
        if (page.getParent().endsWith("internals")) {
          continue;
        }
        String text = Files.readString(page);
        for (String command :
            Stream.concat(all(QUOTED, text).stream(), all(IN_BLOCK, text).stream()).toList()) {
          found.add(command);
          try {
            parse(command.replaceAll("[\\[\\]]", ""));
          } catch (ParameterException e) {
            if (!e.getMessage().startsWith("Missing required")) {
              mistakes.add(page + ": " + command + ": " + e.getMessage());
            }
          }
        }
      }
    }
    assertThat(mistakes).isEmpty();
    assertThat(found).contains("nodes drain node-3");
  }

  @Test
  void a_command_is_found_across_concatenations_and_not_in_comments() {
    String source =
        """
        // run `troupe nothing`
        fail("run `troupe gro" + "up replace " + name(group) + " --node {}`", '"', "other");
        """;

    assertThat(all(QUOTED, messagesOf(source))).containsExactly("group replace X --node {}");
  }

  private void parse(String command) {
    String[] words =
        command.strip().replaceFirst("^help\\b(.*)", "$1 --help").strip().split("\\s+");
    commandLine.parseArgs(words);
  }

  private static List<String> all(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).toList();
  }

  /** Returns the string literals of a source. In backticks, X stands for what is between two. */
  private static String messagesOf(String source) {
    StringBuilder text = new StringBuilder();
    boolean isInBackticks = false;
    int end = 0;
    for (Matcher token = TOKEN.matcher(source); token.find(); ) {
      String literal = token.group("text") != null ? token.group("text") : token.group("block");
      if (literal != null) {
        if (!source.substring(end, token.start()).strip().equals("+")) {
          text.append(isInBackticks ? "X" : "\n");
        }
        text.append(literal);
        isInBackticks ^= literal.chars().filter(c -> c == '`').count() % 2 == 1;
        end = token.end();
      }
    }
    return text.toString();
  }

  private static List<Path> librarySources() throws IOException {
    List<Path> sources = new ArrayList<>();
    try (Stream<Path> modules =
        Stream.concat(Files.list(Path.of("../..")), Files.list(Path.of("..")))) {
      for (Path module : modules.toList()) {
        Path root = module.resolve("src/main/java");
        if (Files.isDirectory(root) && !NO_LIBRARIES.contains(module.getFileName().toString())) {
          try (Stream<Path> files = Files.walk(root)) {
            files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
          }
        }
      }
    }
    return sources;
  }
}
