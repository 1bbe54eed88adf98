package io.troupe.compatibility.gate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Subjects, such as types or commands, each with the facts that programs may rely on. As a file, a
 * subject is a line, and its facts are the indented lines below it.
 */
record Listing(Map<String, Set<String>> subjects) {
  private static final String INDENT = "  ";

  static Listing read(Path file) throws IOException {
    Map<String, Set<String>> subjects = new LinkedHashMap<>();
    Set<String> facts = new TreeSet<>();
    for (String line : Files.readAllLines(file)) {
      if (line.startsWith(INDENT)) {
        facts.add(line.strip());
      } else if (!line.isBlank()) {
        facts = new TreeSet<>();
        subjects.put(line, facts);
      }
    }
    return new Listing(subjects);
  }

  void write(Path file) throws IOException {
    List<String> lines = new ArrayList<>();
    subjects.forEach((subject, facts) -> {
      lines.add(subject);
      new TreeSet<>(facts).forEach(fact -> lines.add(INDENT + fact));
    });
    Files.write(file, lines);
  }

  /**
   * Returns a line for each fact that no longer holds.
   *
   * @param today gives the facts of a subject in this build; none if the subject is gone
   */
  List<String> lostIn(Function<String, Set<String>> today) {
    List<String> lost = new ArrayList<>();
    subjects.forEach((subject, facts) -> {
      Set<String> present = today.apply(subject);
      if (present.isEmpty()) {
        lost.add(subject + " is gone");
      } else {
        facts.stream()
            .filter(fact -> !present.contains(fact))
            .forEach(fact -> lost.add(subject + " lost " + fact));
      }
    });
    return lost;
  }
}
