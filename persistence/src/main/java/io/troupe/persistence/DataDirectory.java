package io.troupe.persistence;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * A directory that belongs to one owner, and is open in one place only.
 *
 * <p>The first {@link #open} creates the directory, its lock, and an identity file with the format
 * version, a random id and the owner's fields. Every later one takes the lock and compares the
 * identity. So nothing is read or written if the directory is that of another node or cluster, has
 * an unknown format, or is in use by a second process. The id differs when somebody has deleted the
 * directory and it was created again.
 *
 * <p>The lock keeps out other processes, and also others in this JVM. {@link #close} releases it,
 * and so does the end of the process.
 *
 * <p>An owner that creates files on first use opens the directory with {@link #openToFill}, and
 * calls {@link #filled} when they exist. Until then the directory has a file {@code new}. This
 * tells files that were never created from files that were lost.
 *
 * <p>The files {@code identity}, {@code lock} and {@code new} belong to this class; all others
 * belong to the owner.
 */
public final class DataDirectory implements AutoCloseable {
  private static final String NEW = "new";

  /** File systems and tools put these into a directory that is empty otherwise. */
  private static final Set<String> NO_DATA =
      Set.of(
          DirectoryLock.FILE,
          NEW,
          ".snapshot",
          ".DS_Store",
          ".gitkeep",
          "System Volume Information",
          "$RECYCLE.BIN");

  /** The files that a crash during the first {@link #open} can leave. */
  private static final Pattern LEFTOVER = Pattern.compile("(identity|new)([.]\\w+)?[.]tmp");

  private final Path path;
  private final DirectoryLock lock;
  private volatile Identity identity;
  private boolean isClosed;

  private DataDirectory(Path path, DirectoryLock lock, Identity identity) {
    this.path = path;
    this.lock = lock;
    this.identity = identity;
  }

  /**
   * Opens the directory, and creates it on first use, which takes some fsyncs.
   *
   * @param owner says whose data it is, for instance {@code cluster=demo, node-id=node-1}; it must
   *     be the same at every open. Keys and values may have no line breaks, and keys no {@code =}
   * @throws DataDirectoryException if the directory is not writable, in use, damaged, of an unknown
   *     format or of another owner
   */
  public static DataDirectory open(Path directory, Map<String, String> owner)
      throws DataDirectoryException {
    return open(directory, owner, Identity.FIRST_FORMAT);
  }

  /**
   * Opens the directory for an owner that {@linkplain #raiseFormat raises the format}. A new
   * directory has format 1.
   *
   * @param newestFormat a directory of a later format is refused
   */
  public static DataDirectory open(Path directory, Map<String, String> owner, int newestFormat)
      throws DataDirectoryException {
    return open(directory, owner, newestFormat, false);
  }

  /**
   * Opens the directory. If it has to be created, it {@linkplain #isNew is new} until {@link
   * #filled} is called.
   */
  public static DataDirectory openToFill(Path directory, Map<String, String> owner)
      throws DataDirectoryException {
    return open(directory, owner, Identity.FIRST_FORMAT, true);
  }

  private static DataDirectory open(
      Path directory, Map<String, String> owner, int newestFormat, boolean toFill)
      throws DataDirectoryException {
    Identity.checkOwner(owner);
    refuseIfFile(directory);
    try {
      Directories.create(directory);
      Path real = directory.toRealPath();
      refuseIfInUseBefore(real);
      DirectoryLock lock = DirectoryLock.acquire(real);
      try {
        return new DataDirectory(real, lock, identify(real, owner, newestFormat, toFill));
      } catch (Throwable e) {
        lock.close();
        throw e;
      }
    } catch (DataDirectoryException e) {
      throw e;
    } catch (AccessDeniedException e) {
      throw notWritable(directory, e);
    } catch (IOException e) {
      throw new DataDirectoryException(
          "data directory " + directory + " cannot be used: " + reason(e), e);
    }
  }

  /**
   * Returns the owner of a directory, without opening it.
   *
   * @return no fields if it is no data directory, or its identity cannot be read
   */
  public static Map<String, String> ownerOf(Path directory) {
    try {
      return Identity.read(directory.resolve(Identity.FILE), Integer.MAX_VALUE).owner();
    } catch (IOException none) {
      return Map.of();
    }
  }

  /** Returns the path of the directory, without symbolic links. */
  public Path path() {
    return path;
  }

  /** Returns the random id that the directory got when it was created. */
  public UUID id() {
    return identity.id();
  }

  /** Returns the owner, as it was given to {@link #open}. */
  public Map<String, String> owner() {
    return identity.owner();
  }

  /** Returns the format of the directory. Thread-safe. */
  public int format() {
    return identity.format();
  }

  /**
   * Raises the format, unless it is already that high, so that older releases refuse the directory.
   * The change is durable when this returns.
   */
  public synchronized void raiseFormat(int format) throws IOException {
    if (isClosed) {
      throw new IOException("data directory " + path + " is closed");
    }
    if (format > format()) {
      Identity raised = new Identity(format, id(), owner());
      raised.write(resolve(Identity.FILE));
      identity = raised;
    }
  }

  /** Returns a path inside the directory. */
  public Path resolve(String name) {
    return path.resolve(name);
  }

  /** Returns whether the owner has yet to create its files. Any that exist are unfinished. */
  public boolean isNew() {
    return Files.exists(resolve(NEW));
  }

  /**
   * Records that the owner's files exist; they must already be durable. The record is durable when
   * this returns.
   */
  public void filled() throws IOException {
    DurableFile.delete(resolve(NEW));
  }

  /**
   * Records that the owner has to create its files again. The directory is new when this returns.
   */
  public void emptied() throws IOException {
    DurableFile.write(resolve(NEW), out -> {});
  }

  /** Releases the lock; the files stay. Closing twice does no harm. */
  @Override
  public synchronized void close() {
    isClosed = true;
    lock.close();
  }

  private static Identity identify(
      Path directory, Map<String, String> owner, int newestFormat, boolean toFill)
      throws IOException {
    Path file = directory.resolve(Identity.FILE);
    if (!Files.exists(file)) {
      refuseIfInUseBefore(directory);
      DurableFile.deleteLeftovers(directory);
      if (toFill) {
        DurableFile.write(directory.resolve(NEW), out -> {});
      }
      Identity created = new Identity(Identity.FIRST_FORMAT, UUID.randomUUID(), owner);
      created.write(file);
      return created;
    }
    Identity found = Identity.read(file, newestFormat);
    found.requireOwner(file, owner);
    DurableFile.deleteLeftovers(directory);
    return found;
  }

  /**
   * Refuses a directory that has data and no identity. A node must not take it for an empty one,
   * nor change another program's files. Needs no lock, as the identity is written before any data.
   */
  private static void refuseIfInUseBefore(Path directory) throws IOException {
    try (var entries = Files.list(directory)) {
      var found = entries.filter(DataDirectory::mayBeData).findFirst();
      if (found.isPresent() && !Files.exists(directory.resolve(Identity.FILE))) {
        throw new DataDirectoryException(
            String.format(
                "data directory %s has no file %s but is not empty (it holds %s); restore "
                    + "the identity file, or point to an empty directory",
                directory, Identity.FILE, found.get().getFileName()));
      }
    }
  }

  /** A new ext4 volume has a {@code lost+found}, which mostly only root may read. */
  static boolean mayBeData(Path entry) {
    if (entry.endsWith("lost+found")) {
      String[] recovered = entry.toFile().list();
      return recovered != null && recovered.length > 0;
    }
    String name = String.valueOf(entry.getFileName());
    return !NO_DATA.contains(name) && !LEFTOVER.matcher(name).matches();
  }

  private static void refuseIfFile(Path directory) throws DataDirectoryException {
    for (Path part = directory; part != null; part = part.getParent()) {
      if (Files.exists(part, LinkOption.NOFOLLOW_LINKS) && !Files.isDirectory(part)) {
        throw new DataDirectoryException(
            String.format(
                "data directory %s cannot be used: %s is %s; name a directory, or a path at which"
                    + " one can be created",
                directory, part, Files.exists(part) ? "a file" : "a link to nothing"));
      }
    }
  }

  private static DataDirectoryException notWritable(Path directory, FileSystemException e) {
    return new DataDirectoryException(
        String.format(
            "data directory %s is not writable: access to %s was denied; let user %s "
                + "write there, or configure another directory",
            directory, e.getFile(), System.getProperty("user.name")),
        e);
  }

  private static String reason(IOException e) {
    return e.getClass().getSimpleName() + ": " + e.getMessage();
  }
}
