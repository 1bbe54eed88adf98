package io.troupe.demo.reference;

import static io.troupe.demo.reference.Markdown.code;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.management.spi.Access;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists the routes that the sources of {@code troupe-management} add to the router. The comment
 * above each call is the route's description, in Markdown. That module's {@code RolesTest} checks
 * the list against a running node.
 */
final class RouteList {
  private static final Pattern CALL =
      Pattern.compile(
          "(?m)^(?<comment>(?: *//.*\\R)*)"
              + " *router\\.(?<method>get|post|put|delete)(?<reads>ToRead)?"
              + "\\(\\s*\"(?<path>[^\"]+)\",\\s*(?:Access\\.(?<access>\\w+))?");
  private static final Pattern SEGMENT = Pattern.compile("\\{(\\w+)}");

  private RouteList() {}

  static String of(Path root) throws IOException {
    Map<String, String> rows = new TreeMap<>();
    try (Stream<Path> files = Files.walk(root.resolve("integrations/management/src/main/java"))) {
      for (Path file : files.filter(it -> it.toString().endsWith(".java")).toList()) {
        for (Matcher call = CALL.matcher(Files.readString(file)); call.find(); ) {
          assertThat(call.group("comment"))
              .withFailMessage("%s: describe %s in a comment above it", file, call.group("path"))
              .isNotEmpty();
          rows.put(call.group("path") + " " + call.group("method"), rowOf(call));
        }
      }
    }
    return Markdown.table(List.copyOf(rows.values()), "route", "access", "meaning");
  }

  private static String rowOf(Matcher call) {
    String path = SEGMENT.matcher(call.group("path")).replaceAll(it -> capitals(it.group(1)));
    String comment = call.group("comment").replaceAll("(?m)^ *//", "").replaceAll("\\s+", " ");
    return Markdown.row(
        code(capitals(call.group("method")) + " " + path),
        accessOf(call),
        Markdown.linked(comment.strip()));
  }

  private static String accessOf(Matcher call) {
    if (call.group("access") == null) {
      return call.group("reads") == null ? "change" : "data";
    }
    return switch (Access.valueOf(call.group("access"))) {
      case OPEN, OWN_ROLE -> "open";
      case WATCH -> "watch";
      case DATA, APPLICATION -> "data";
      case CHANGE, RESERVATION -> "change";
    };
  }

  private static String capitals(String text) {
    return text.toUpperCase(Locale.ROOT);
  }
}
