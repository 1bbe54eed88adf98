package io.troupe.compatibility.api;

import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.regex.Pattern;

/**
 * Predicts which types the Javadoc of a module lists: the visible ones, nested ones too, unless the
 * POM leaves out their source file.
 */
final class PublishedJavadoc {
  private static final Pattern EXCLUDED = Pattern.compile("<javadoc.internalSources>([^<]*)<");

  private final PathMatcher excluded;

  PublishedJavadoc(String module) {
    String patterns =
        EXCLUDED
            .matcher(read(pomOf(module)))
            .results()
            .map(property -> property.group(1).replaceAll("\\s", ""))
            .findFirst()
            .orElse("");
    excluded = FileSystems.getDefault().getPathMatcher("glob:{" + patterns + "}");
  }

  private static Path pomOf(String module) {
    Path atTheTop = Path.of("../..", module, "pom.xml");
    return Files.exists(atTheTop) ? atTheTop : Path.of("../../integrations", module, "pom.xml");
  }

  boolean lists(JavaClass type) {
    Path source = Path.of(type.getName().replaceFirst("\\$.*", "").replace('.', '/') + ".java");
    return Api.isVisible(type) && !excluded.matches(source);
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
