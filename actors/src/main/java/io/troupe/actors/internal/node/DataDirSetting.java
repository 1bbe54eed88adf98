package io.troupe.actors.internal.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.FileSystemType;
import io.troupe.actors.spi.NodeKind;
import java.io.File;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The value of {@code troupe.data-dir}.
 *
 * @param doubt why the path is probably not the one that was meant, with the fix
 */
record DataDirSetting(Path path, NodeKind kind, Optional<String> doubt) {
  private static final String KEY = "troupe.data-dir";

  /** The character that a parser puts in the place of bytes that it cannot decode. */
  private static final char UNDECODED = 0xFFFD;

  static DataDirSetting read(Config system) {
    String text = system.getString(KEY);
    String setting = KEY + " = \"" + text + "\"";
    Optional<String> doubt =
        mistakeIn(text).map(mistake -> setting + " " + mistake).or(() -> miswrittenSection(system));
    try {
      return new DataDirSetting(Path.of(text), NodeKind.of(system), doubt);
    } catch (InvalidPathException wrong) {
      throw new TroupeConfigurationException(
          doubt.orElse(setting + " is no path: " + reason(text, wrong)), wrong);
    }
  }

  /**
   * Returns the path for a node that is about to use it. A doubtful one is accepted only if a node
   * has its data there already.
   *
   * @throws TroupeConfigurationException with the doubt, or if a server's data would not last
   */
  Path require() {
    if (doubt.isPresent() && !hasData()) {
      throw new TroupeConfigurationException(doubt.get());
    }
    if (kind.isServer()) {
      requireLasting();
    }
    return path;
  }

  private void requireLasting() {
    String setting = KEY + " = \"" + path + "\"";
    if (!path.isAbsolute()) {
      throw new TroupeConfigurationException(
          "%s, and %s depends on the working directory. %s"
              .formatted(
                  kind.whyServer(),
                  setting,
                  hasData()
                      ? "To keep its data, write %s = \"%s\""
                          .formatted(KEY, path.toAbsolutePath().normalize())
                      : "Name an absolute directory on a volume that lasts"));
    }
    Optional<String> risk =
        FileSystemType.of(path).flatMap(type -> type.loss().map(loss -> type.name() + ", " + loss));
    if (risk.isPresent()) {
      throw new TroupeConfigurationException(
          "%s, and %s is on %s. %s"
              .formatted(
                  kind.whyServer(),
                  setting,
                  risk.get(),
                  hasData()
                      ? "Move the directory to a volume that lasts, and name it there"
                      : "Mount a volume that lasts there, or name another directory"));
    }
  }

  /** A node without a node-id has its data in a subdirectory. */
  private boolean hasData() {
    File directory = path.toAbsolutePath().toFile();
    return Stream.concat(
            Stream.of(directory), Stream.ofNullable(directory.listFiles()).flatMap(Stream::of))
        .anyMatch(candidate -> new File(candidate, NodeStart.INCARNATION).isFile());
  }

  private static Optional<String> mistakeIn(String text) {
    if (text.isBlank()) {
      return Optional.of(
          "is empty, which is the working directory; name a directory for this node alone");
    } else if (text.matches("(?s)['\"`\\p{Pi}].*")) {
      return Optional.of(
          "has quotes as part of the path; write it in plain double quotes, and without any in an"
              + " environment variable");
    } else if (text.startsWith("~")) {
      return Optional.of("begins with ~, which only a shell replaces; write ${HOME}\"/path\"");
    } else if (text.matches("(?s).*\\$[{(].*|\\$\\w.*|%\\w+%.*")) {
      return Optional.of(
          "has a variable that is not replaced; write it outside the quotes, as ${NAME}\"/path\"");
    } else if (text.indexOf(UNDECODED) >= 0) {
      return Optional.of(
          "has bytes that could not be decoded; save the configuration as UTF-8, and run Java with"
              + " LANG=C.UTF-8");
    } else if (!text.equals(text.strip())) {
      return Optional.of("begins or ends with white space; remove it");
    }
    return Optional.empty();
  }

  /** With {@code Troupe.data-dir}, the default stays in force. */
  private static Optional<String> miswrittenSection(Config system) {
    ConfigObject root = system.root(); // its entrySet would hash the whole configuration
    return root.keySet().stream()
        .filter(key -> key.equalsIgnoreCase("troupe") && !key.equals("troupe"))
        .filter(key ->
            root.get(key) instanceof ConfigObject section
                && section.keySet().stream().anyMatch(system.getObject("troupe")::containsKey))
        .findFirst()
        .map(key ->
            "the section %s (%s) has no effect; write troupe, in lower case"
                .formatted(key, system.getValue(key).origin().description()));
  }

  private static String reason(String text, InvalidPathException wrong) {
    return text.chars().allMatch(character -> character < 128)
        ? wrong.getReason() + "; name a directory"
        : "this JVM's locale cannot encode it. Run Java with LANG=C.UTF-8, or use only ASCII in the"
            + " path";
  }
}
