package bank;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/** Stands in for {@code docker build}: carries out the Dockerfile in a directory, with this JDK. */
record Image(Path root, List<String> entrypoint) {
  private static Image built;

  /** Returns the image, which all tests share. */
  static synchronized Image get() throws Exception {
    if (built == null) {
      built = build(Files.createDirectories(Path.of("target/kubernetes/image").toAbsolutePath()));
    }
    return built;
  }

  private static Image build(Path root) throws Exception {
    List<String> entrypoint = List.of();
    try (Programs programs = new Programs(root)) {
      for (String line : Files.readAllLines(Path.of("kubernetes/Dockerfile"))) {
        List<String> words = Programs.words(line);
        switch (words.get(0)) {
          case "COPY" -> link(root, words.get(2), Path.of(words.get(1)));
          case "RUN" -> programs.run(command(root, line), Map.of());
          case "ENTRYPOINT" -> entrypoint = command(root, line);
          default -> {}
        }
      }
    }
    return new Image(root, entrypoint);
  }

  private static List<String> command(Path root, String line) throws IOException {
    String[] words = ControlPlane.JSON.readValue(line.substring(line.indexOf('[')), String[].class);
    return Stream.of(words).map(word -> rooted(root, word)).toList();
  }

  /** Makes an absolute path below a root lead to a file. */
  static void link(Path root, String path, Path target) throws IOException {
    Path link = Path.of(rooted(root, path));
    Files.createDirectories(link.getParent());
    Files.deleteIfExists(link);
    Files.createSymbolicLink(link, target.toRealPath());
  }

  /** Moves each absolute path in a value, an option or a class path below a root. */
  static String rooted(Path root, String text) {
    return text.replaceAll("(?<=^|[:=])/(?=\\w)", Matcher.quoteReplacement(root + "/"));
  }
}
