package io.troupe.app.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A node's configuration file, in HOCON. */
public final class ConfFile {
  private static final Pattern INCLUDE =
      Pattern.compile("(?m)^\\s*include\\s+(?:required\\(|file\\()*\"([\\w ./-]+)\"");

  private ConfFile() {}

  /**
   * Reads the file, over the defaults of all modules; system properties win over both.
   *
   * @throws NodeStartException if it is missing, no HOCON, or leaves something unresolved; the
   *     message has the file and, where there is one, the line
   */
  public static Config load(Path file) throws NodeStartException {
    if (!Files.isRegularFile(file)) {
      throw new NodeStartException(
          file + ": no such file. Give a node's configuration, for example conf/node-1.conf");
    }
    requireReadable(file, new HashSet<>());
    try {
      Config parsed =
          ConfigFactory.parseFile(
              file.toFile(), ConfigParseOptions.defaults().setAllowMissing(false));
      return ConfigFactory.load(parsed);
    } catch (ConfigException e) {
      throw new NodeStartException(inFile(file, String.valueOf(e.getMessage())), e);
    }
  }

  /**
   * Refuses a file, or one that it includes, that is saved in a way that HOCON misreads. With CR
   * alone as the line end, the first comment would hide all the rest.
   */
  private static void requireReadable(Path file, Set<Path> seen) throws NodeStartException {
    String text;
    try {
      if (!Files.isRegularFile(file) || !seen.add(file.toRealPath())) {
        return;
      }
      text = Files.readString(file, StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new NodeStartException(
          file + " cannot be read by user " + System.getProperty("user.name"), e);
    }
    if (text.indexOf(0) >= 0) {
      throw new NodeStartException(file + " is saved as UTF-16, or is no text. Save it as UTF-8");
    } else if (text.strip().contains("\r") && !text.strip().contains("\n")) {
      throw new NodeStartException(
          file + " has CR alone as its line ends. Save it with LF or CR LF");
    }
    for (Matcher include = INCLUDE.matcher(text); include.find(); ) {
      requireReadable(file.resolveSibling(include.group(1)), seen);
    }
  }

  private static String inFile(Path file, String message) {
    return message.contains(String.valueOf(file.getFileName())) ? message : file + ": " + message;
  }
}
