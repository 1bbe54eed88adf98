package io.troupe.sharding.internal.backup.format;

import io.troupe.persistence.FileAccess;
import io.troupe.sharding.spi.BackupTarget;
import io.troupe.sharding.spi.BackupTargetProvider;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Opens a target by the scheme of its URI. */
public final class Targets {
  private static final String FILE = "file";

  private Targets() {}

  /**
   * Opens a target, which the caller closes. With a key file, all that is written is encrypted, and
   * all that is read must be.
   */
  public static BackupTarget open(URI target, Optional<Path> keyFile) throws IOException {
    return open(
        target, keyFile, FileAccess.OWNER, key -> Optional.empty(), UnaryOperator.identity());
  }

  /**
   * Does the same for a node.
   *
   * @param access that of the new files of a directory
   * @param settings see {@link BackupTargetProvider#open(URI, Function)}
   * @param wrapper lies beneath the encryption
   */
  public static BackupTarget open(
      URI target,
      Optional<Path> keyFile,
      FileAccess access,
      Function<String, Optional<String>> settings,
      UnaryOperator<BackupTarget> wrapper)
      throws IOException {
    if (keyFile.isEmpty()) {
      return wrapper.apply(openWithoutKeys(target, access, settings));
    }
    KeyFile keys = KeyFile.read(keyFile.get());
    return new EncryptedTarget(wrapper.apply(openWithoutKeys(target, access, settings)), keys);
  }

  /** Opens a target to read both its encrypted backups and those from before the encryption. */
  public static BackupTarget openTrustingClear(
      URI target, Optional<Path> keyFile, Function<String, Optional<String>> settings)
      throws IOException {
    if (keyFile.isEmpty()) {
      return openWithoutKeys(target, FileAccess.OWNER, settings);
    }
    KeyFile keys = KeyFile.read(keyFile.get());
    return new EncryptedTarget(
        openWithoutKeys(target, FileAccess.OWNER, settings), keys, /* trustsClear= */ true);
  }

  /** Opens a target without keys. A URI without a scheme is a directory. */
  public static BackupTarget open(URI target) throws IOException {
    return open(target, Optional.empty());
  }

  private static BackupTarget openWithoutKeys(
      URI target, FileAccess access, Function<String, Optional<String>> settings)
      throws IOException {
    String scheme = schemeOf(target);
    if (scheme.equals(FILE)) {
      return new DirectoryTarget(directoryOf(target), access);
    }
    Set<String> known = new TreeSet<>(Set.of(FILE));
    for (BackupTargetProvider provider :
        ServiceLoader.load(BackupTargetProvider.class, Targets.class.getClassLoader())) {
      if (provider.scheme().equals(scheme)) {
        return provider.open(target, settings);
      }
      known.add(provider.scheme());
    }
    throw new IOException(
        "no target has the scheme '"
            + scheme
            + "': "
            + (scheme.equals("s3")
                ? "add the artifact troupe-s3 to the class path"
                : "use " + String.join(" or ", known)));
  }

  /** Returns whether two URIs name one target, in spite of further slashes or of links. Blocks. */
  public static boolean areSame(URI one, URI other) {
    if (!schemeOf(one).equals(schemeOf(other))) {
      return false;
    } else if (!schemeOf(one).equals(FILE)) {
      return withSingleSlashes(one).equals(withSingleSlashes(other));
    }
    try {
      return Files.isSameFile(directoryOf(one), directoryOf(other));
    } catch (IOException oneIsMissing) {
      return false;
    }
  }

  /** Returns the directory that a target names; empty if it names none. */
  public static Optional<Path> directoryIn(URI target) {
    try {
      return schemeOf(target).equals(FILE) ? Optional.of(directoryOf(target)) : Optional.empty();
    } catch (IOException malformed) {
      return Optional.empty();
    }
  }

  private static String withSingleSlashes(URI target) {
    return (target.getSchemeSpecificPart() + "/").replaceAll("/+", "/");
  }

  private static String schemeOf(URI target) {
    return Objects.requireNonNullElse(target.getScheme(), FILE).toLowerCase(Locale.ROOT);
  }

  private static Path directoryOf(URI target) throws IOException {
    String path = target.getPath();
    if (path == null
        || path.isEmpty()
        || target.getRawAuthority() != null
        || target.getRawQuery() != null
        || target.getRawFragment() != null) {
      throw new IOException(
          "the target does not name a directory: write it as file:///var/backups, with three"
              + " slashes and without ? or #");
    }
    try {
      return (target.isAbsolute() ? Path.of(target) : Path.of(path)).toAbsolutePath().normalize();
    } catch (IllegalArgumentException e) {
      throw new IOException("the target does not name a directory: " + e.getMessage(), e);
    }
  }
}
