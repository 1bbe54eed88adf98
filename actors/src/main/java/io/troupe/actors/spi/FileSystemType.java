package io.troupe.actors.spi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The type of the file system that holds a path, as Linux names it.
 *
 * @param name such as ext4
 */
public record FileSystemType(String name) {
  private static final Path MOUNTS = Path.of("/proc/self/mounts");
  private static final Pattern OCTAL_ESCAPE = Pattern.compile("\\\\([0-7]{3})");
  private static final Pattern IN_MEMORY = Pattern.compile("(dev)?tmpfs|ramfs");
  private static final Pattern LAYER = Pattern.compile("overlay(fs)?|aufs|fuse[.]fuse-overlayfs");

  /**
   * Returns the type for a path, which need not exist yet; empty on a system other than Linux.
   * {@link Files#getFileStore} would name the lower of two file systems with one mount point.
   * Blocks.
   */
  public static Optional<FileSystemType> of(Path path) {
    try {
      Path existing = path.toAbsolutePath();
      for (Path parent = existing.getParent();
          parent != null && !Files.exists(existing);
          parent = parent.getParent()) {
        existing = parent;
      }
      return in(new String(Files.readAllBytes(MOUNTS), UTF_8), existing.toRealPath().toString());
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** Returns the type of the deepest mount above a path, and of the last among equally deep. */
  static Optional<FileSystemType> in(String mounts, String path) {
    Optional<FileSystemType> type = Optional.empty();
    int longest = 0;
    for (String line : mounts.lines().toList()) {
      String[] fields = line.split(" ", 4);
      String point = unescape(fields[1]).replaceFirst("/?$", "/");
      if ((path + "/").startsWith(point) && point.length() >= longest) {
        longest = point.length();
        type = Optional.of(new FileSystemType(fields[2]));
      }
    }
    return type;
  }

  private static String unescape(String field) {
    return OCTAL_ESCAPE
        .matcher(field)
        .replaceAll(code ->
            Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8))));
  }

  public boolean isLayerOfContainer() {
    return LAYER.matcher(name).matches();
  }

  /** Returns when this file system loses its files, as a clause; empty if it lasts. */
  public Optional<String> loss() {
    if (IN_MEMORY.matcher(name).matches()) {
      return Optional.of("which loses its files at a reboot");
    }
    return isLayerOfContainer()
        ? Optional.of("the container's own layer, which goes with the container")
        : Optional.empty();
  }
}
