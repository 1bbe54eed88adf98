package io.troupe.compatibility.documented;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Subjects, such as types or commands, each with the facts that programs may rely on. As a file, a
 * subject is a line, and its facts are the indented lines below it.
 */
record Listing(Map<String, Set<String>> subjects) {
  static final Path FILE = Path.of("src/test/resources/documented.txt");

  private static final String INDENT = "  ";

  static Listing read() throws IOException {
    Map<String, Set<String>> subjects = new LinkedHashMap<>();
    Set<String> facts = new TreeSet<>();
    for (String line : Files.readAllLines(FILE)) {
      if (line.startsWith(INDENT)) {
        facts.add(line.strip());
      } else {
        facts = new TreeSet<>();
        subjects.put(line, facts);
      }
    }
    return new Listing(subjects);
  }

  /** Returns all that this build has. It sends the requests among the subjects, in their order. */
  static Listing today(Set<String> subjects, Path scratch) throws Exception {
    Map<String, Set<String>> all = new LinkedHashMap<>(JavaTypes.today());
    all.putAll(Commands.today());
    all.putAll(ConfigurationKeys.today());
    all.putAll(FindingCodes.today());
    try (Routes routes = new Routes(scratch)) {
      subjects.stream()
          .filter(subject -> subject.startsWith(Routes.PREFIX))
          .forEach(request -> all.put(request, routes.answerTo(request)));
    }
    return new Listing(all);
  }

  void write() throws IOException {
    List<String> lines = new ArrayList<>();
    subjects.forEach((subject, facts) -> {
      lines.add(subject);
      new TreeSet<>(facts).forEach(fact -> lines.add(INDENT + fact));
    });
    Files.write(FILE, lines);
  }

  /** Returns a line for each subject or fact that another listing lacks. */
  List<String> lostIn(Listing other) {
    List<String> lost = new ArrayList<>();
    subjects.forEach((subject, facts) -> {
      Set<String> present = other.subjects().get(subject);
      if (present == null) {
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
