package io.troupe.compatibility.gate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** A pattern for a whole line, in which {@code *} stands for any text. */
final class Glob {
  private final String text;
  private final Pattern pattern;

  Glob(String text) {
    this.text = text;
    this.pattern = Pattern.compile(Pattern.quote(text).replace("*", "\\E.*\\Q"));
  }

  /** Returns the lines of a file of patterns, without comments and empty lines. */
  static List<String> linesOf(Path file) throws IOException {
    return Files.readAllLines(file).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .toList();
  }

  boolean matches(String line) {
    return pattern.matcher(line).matches();
  }

  @Override
  public String toString() {
    return text;
  }
}
