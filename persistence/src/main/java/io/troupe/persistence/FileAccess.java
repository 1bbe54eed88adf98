package io.troupe.persistence;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pekko.annotation.InternalApi;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says who may use new files and directories, whatever the umask is.
 *
 * <p>The setting applies to the top directory. Everything below follows the directory that it is
 * {@linkplain #inheritedBy created in}, so tools without a configuration do as the node does.
 * LevelDB's own files follow the umask, and their directory protects them. On a file system without
 * POSIX modes, files get that file system's defaults.
 */
@InternalApi
public enum FileAccess {
  OWNER,
  /** The owner and the file's group, who may both read and write. */
  GROUP;

  private static final String KEY = "troupe.persistence.file-access";

  /** Unlike the attributes of the view "posix", this one has the set-group-ID bit. */
  private static final String MODE = "unix:mode";

  private static final int ALL_BITS = 07777;
  private static final int SET_GROUP_ID = 02000;
  private static final int STICKY = 01000;
  private static final int OF_OWNER = 0700;
  private static final int OF_GROUP = 0070;
  private static final int OF_OTHERS = 0007;
  private static final int EXECUTE = 0111;

  /** Reads the setting from the whole configuration. */
  public static FileAccess read(Config config) {
    return switch (config.getString(KEY)) {
      case "owner" -> OWNER;
      case "group" -> GROUP;
      default -> throw OnNode.badValue(config);
    };
  }

  /** A class of its own, as the operator's command has no configuration and no log. */
  private static final class OnNode {
    private static final Logger LOG = LoggerFactory.getLogger(FileAccess.class);

    private static RuntimeException badValue(Config config) {
      return new ConfigException.BadValue(config.getValue(KEY).origin(), KEY, "use owner or group");
    }
  }

  /**
   * Returns {@link #GROUP} if the directory of a new entry was given to its group: the group may
   * write there, and either others have no access or the directory passes its group on.
   */
  public static FileAccess inheritedBy(Path entry) {
    Path directory = entry.toAbsolutePath().getParent();
    int mode = directory == null ? 0 : modeOf(directory).orElse(0);
    return (mode & OF_GROUP) == OF_GROUP && ((mode & OF_OTHERS) == 0 || (mode & SET_GROUP_ID) != 0)
        ? GROUP
        : OWNER;
  }

  /** Opens a file with options that create it. Others have no access at any moment. */
  public FileChannel open(Path file, OpenOption... options) throws IOException {
    FileChannel channel = FileChannel.open(file, Set.of(options), attributes(file, "rw-------"));
    if (this == GROUP) {
      applyTo(file);
    }
    return channel;
  }

  /** Creates a directory, without a sync. */
  public void createDirectory(Path directory) throws IOException {
    Files.createDirectories(directory, attributes(directory, "rwx------"));
    if (this == GROUP) {
      applyTo(directory);
    }
  }

  /**
   * Gives this access to a top directory that is missing or has no data. Call it before the
   * directory is opened, which reports any failure.
   */
  public void prepare(Path directory) {
    try {
      Directories.create(directory, this);
      try (Stream<Path> entries = Files.list(directory)) {
        if (entries.noneMatch(DataDirectory::mayBeData)) {
          applyTo(directory);
        }
      }
    } catch (IOException e) {
      OnNode.LOG.debug("{} is not prepared", directory, e);
    }
  }

  /** Returns a warning if a top directory has other permissions than this access. */
  public Optional<String> problem(Path directory) {
    OptionalInt mode = modeOf(directory);
    if (mode.isEmpty() || applied(mode.getAsInt()) == mode.getAsInt()) {
      return Optional.empty();
    }
    boolean isTooOpen = (mode.getAsInt() & ~applied(mode.getAsInt())) != 0;
    return Optional.of(
        ("The directory %s has the mode %o, so %s, although %s = %s. Run `chmod -R %s %1$s`. If"
             + " that is not possible, use a subdirectory, or restrict access where the volume is"
             + " mounted")
            .formatted(
                directory,
                mode.getAsInt(),
                isTooOpen ? "other users may be able to read its data" : "its group lacks access",
                KEY,
                this == OWNER ? "owner" : "group",
                this == OWNER ? "go=" : "g=u,o="));
  }

  /** Returns the bits of a path's mode for its group and for others; 0 if it has no mode. */
  public static int sharingOf(Path path) {
    return modeOf(path).orElse(0) & (OF_GROUP | OF_OTHERS);
  }

  /** Adds the {@link #sharingOf} a directory to a new path. A file does not become executable. */
  public static void share(Path path, int sharing) {
    if (sharing != 0) {
      int added = Files.isDirectory(path) ? sharing : sharing & ~EXECUTE;
      modeOf(path).ifPresent(mode -> setMode(path, mode | added));
    }
  }

  /** The owner's bits stay, and so does the set-group-ID bit, on which fsGroup depends. */
  private int applied(int mode) {
    return (mode & ~(OF_GROUP | OF_OTHERS)) | (this == GROUP ? (mode & OF_OWNER) >> 3 : 0);
  }

  /** A sticky directory, such as /tmp, is meant for all users. */
  private void applyTo(Path path) {
    int mode = modeOf(path).orElse(0);
    if (applied(mode) != mode && (mode & STICKY) == 0) {
      setMode(path, applied(mode));
    }
  }

  private static void setMode(Path path, int mode) {
    try {
      Files.setAttribute(path, MODE, mode);
    } catch (IOException e) {
      // Another user owns it, or the mount has fixed modes, as those of SMB and FAT do.
      OnNode.LOG.debug("{} keeps its mode", path, e);
    }
  }

  private static OptionalInt modeOf(Path path) {
    try {
      return hasModes(path)
          ? OptionalInt.of((int) Files.getAttribute(path, MODE) & ALL_BITS)
          : OptionalInt.empty();
    } catch (IOException missing) {
      return OptionalInt.empty();
    }
  }

  private static FileAttribute<?>[] attributes(Path path, String permissions) {
    return hasModes(path)
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }

  private static boolean hasModes(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("unix");
  }
}
