package io.troupe.actors.spi;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The type of the file system that holds a path, as Linux names it.
 *
 * @param name such as ext4
 */
public record FileSystemType(String name) {
  private static final Path MOUNTS = Path.of("/proc/self/mountinfo");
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

  /** A line of {@link #MOUNTS}. The mount point ends with a slash. */
  private record Mount(String id, String parent, String point, String type) {
    static Mount parse(String line) {
      List<String> fields = List.of(line.split(" ", -1));
      return new Mount(
          fields.get(0),
          fields.get(1),
          unescape(fields.get(4)).replaceFirst("/?$", "/"),
          fields.get(fields.indexOf("-") + 1));
    }
  }

  /**
   * Follows a path from mount to mount, as the kernel does. Of the mounts on one file system, the
   * first on the way hides those below it. The order of the lines says nothing.
   */
  static Optional<FileSystemType> in(String mounts, String path) {
    List<Mount> above =
        mounts.lines().map(Mount::parse).filter(it -> (path + "/").startsWith(it.point())).toList();
    Set<String> ids = above.stream().map(Mount::id).collect(Collectors.toSet());
    Optional<FileSystemType> type = Optional.empty();
    Optional<Mount> next =
        firstOf(above, it -> it.parent().equals(it.id()) || !ids.contains(it.parent()));
    while (next.isPresent()) {
      Mount at = next.get();
      type = Optional.of(new FileSystemType(at.type()));
      next = firstOf(above, it -> it.parent().equals(at.id()) && !it.equals(at));
    }
    return type;
  }

  private static Optional<Mount> firstOf(List<Mount> mounts, Predicate<Mount> isOnTheWay) {
    return mounts.stream()
        .filter(isOnTheWay)
        .min(Comparator.comparingInt(it -> it.point().length()));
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
