package io.troupe.sharding.internal.backup.format;

import io.troupe.persistence.Directories;
import io.troupe.persistence.FileAccess;
import io.troupe.persistence.FreeNames;
import io.troupe.sharding.spi.BackupTarget;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/** A directory as a target. An object is a file, which is synced before it gets its name. */
final class DirectoryTarget implements BackupTarget {
  /** Other names, such as {@code lost+found} or {@code .snapshot}, are never looked into. */
  private static final String PART = "[A-Za-z0-9][A-Za-z0-9.-]*";

  private static final Pattern NAME = Pattern.compile(PART + "(/" + PART + ")*");
  private static final Pattern TEMPORARY = Pattern.compile(".+\\.[0-9a-f-]{36}\\.tmp");
  private static final int MAX_DEPTH = 8;

  /** The JDK copies what one call writes into memory that the thread keeps. */
  private static final int BYTES_IN_WRITE = 256 << 10;

  private final Path root;
  private final FileAccess access;

  DirectoryTarget(Path root, FileAccess access) {
    this.access = access;
    this.root = root;
  }

  /** Returns whether a name is that of a file which is being written, or which a crash has left. */
  static boolean isTemporary(String name) {
    return TEMPORARY.matcher(name).matches();
  }

  @Override
  public boolean create(String name, byte[] content, int length) throws IOException {
    Path file = fileOf(name);
    Path directory = Objects.requireNonNull(file.getParent());
    Path temporary = fileOf(name + "." + UUID.randomUUID() + ".tmp");
    try {
      int sharing = prepare(directory, name);
      boolean isNew;
      try {
        write(temporary, sharing, content, length);
        isNew = FreeNames.give(temporary, file);
      } finally {
        Files.deleteIfExists(temporary);
      }
      Directories.sync(directory);
      return isNew;
    } catch (IOException e) {
      throw failure("write " + name + " to", e);
    }
  }

  /**
   * Creates the directory of an object, and returns the object's {@link FileAccess#sharingOf}.
   * Earlier releases follow the umask, so other users may write or collect a store's backups. The
   * default access does not shut those users out, as they might not notice.
   */
  private int prepare(Path directory, String name) throws IOException {
    boolean mayBeShared = access == FileAccess.OWNER && FileAccess.sharingOf(root) != 0;
    Optional<BackupId> backup =
        BackupId.ofManifest(name).or(() -> BackupId.ofPiece(name).map(BackupId.Attempt::backup));
    if (!mayBeShared || backup.isEmpty()) {
      Directories.create(directory, access);
      return 0;
    } else if (Files.isDirectory(directory)) {
      return FileAccess.sharingOf(directory);
    }
    int sharing = sharingOfChains(backup.get().store());
    Directories.create(directory, access);
    FileAccess.share(directory, sharing);
    if (sharing != 0) {
      // The logger is no field, as a program that only reads backups needs no SLF4J.
      LoggerFactory.getLogger(DirectoryTarget.class)
          .warn(
              "The backups in {} are open to other users, and new backups get the same modes. Run"
                  + " `chmod -R go= {}`. If other users need the backups, give the directory to"
                  + " their group, and set troupe.persistence.file-access = group",
              root,
              root);
    }
    return sharing;
  }

  /** Returns what the directories of all chains of a store allow; 0 if there is no chain. */
  private int sharingOfChains(long store) throws IOException {
    List<Path> chains = new ArrayList<>();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(root, BackupId.prefixOf(store) + "*")) {
      files.forEach(chains::add);
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
    return chains.stream()
        .filter(Files::isDirectory)
        .mapToInt(FileAccess::sharingOf)
        .reduce((one, other) -> one & other)
        .orElse(0);
  }

  private void write(Path file, int sharing, byte[] content, int length) throws IOException {
    try (FileChannel channel =
        access.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      FileAccess.share(file, sharing);
      int at = 0;
      while (at < length) {
        at += channel.write(ByteBuffer.wrap(content, at, Math.min(BYTES_IN_WRITE, length - at)));
      }
      channel.force(true);
    }
  }

  @Override
  public Optional<InputStream> read(String name) throws IOException {
    try {
      Path file = fileOf(name);
      return Files.isDirectory(file) ? Optional.empty() : Optional.of(Files.newInputStream(file));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw failure("read " + name + " in", e);
    }
  }

  @Override
  public List<Entry> list(String prefix) throws IOException {
    List<Entry> found = new ArrayList<>();
    try {
      collect("", prefix, MAX_DEPTH, found);
    } catch (IOException e) {
      throw failure("list", e);
    }
    return found;
  }

  /**
   * @param directory empty, or a name and a slash
   */
  private void collect(String directory, String prefix, int depth, List<Entry> found)
      throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(root.resolve(directory))) {
      for (Path file : files) {
        String name = directory + file.getFileName();
        if ((name.startsWith(prefix) || prefix.startsWith(name + "/"))
            && NAME.matcher(name).matches()) {
          Optional<BasicFileAttributes> about = attributes(file);
          if (about.filter(BasicFileAttributes::isDirectory).isPresent() && depth > 0) {
            collect(name + "/", prefix, depth - 1, found);
          } else if (about.filter(BasicFileAttributes::isRegularFile).isPresent()
              && name.startsWith(prefix)) {
            found.add(
                new Entry(name, about.get().size(), about.get().lastModifiedTime().toInstant()));
          }
        }
      }
    } catch (NoSuchFileException e) {
      // Nothing was written yet, or it was deleted meanwhile.
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
  }

  private static Optional<BasicFileAttributes> attributes(Path file) throws IOException {
    try {
      return Optional.of(Files.readAttributes(file, BasicFileAttributes.class));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /** Syncs, so that after a crash no manifest is back whose pieces are gone. */
  @Override
  public void delete(String name) throws IOException {
    Path file = fileOf(name);
    Path directory = Objects.requireNonNull(file.getParent());
    try {
      if (Files.deleteIfExists(file)) {
        Directories.sync(directory);
        if (!directory.equals(root) && !Files.isSymbolicLink(directory)) {
          Files.delete(directory);
        }
      }
    } catch (DirectoryNotEmptyException | NoSuchFileException e) {
      // The directory goes with its last file.
    } catch (IOException e) {
      throw failure("delete " + name + " in", e);
    }
  }

  private Path fileOf(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException("'" + name + "' cannot be the name of an object");
    }
    return root.resolve(name);
  }

  /** Many exceptions of files have only the path as their message. */
  private IOException failure(String action, IOException cause) {
    String why =
        switch (cause) {
          case AccessDeniedException denied ->
              "this process has no permission for "
                  + denied.getFile()
                  + ". If several users need the backups, give the directory to their group, and"
                  + " set troupe.persistence.file-access = group on the nodes";
          case FileAlreadyExistsException _, NotDirectoryException _ ->
              ((FileSystemException) cause).getFile() + " is not a directory";
          case NoSuchFileException missing -> missing.getFile() + " does not exist";
          default -> String.valueOf(cause.getMessage());
        };
    return new IOException("cannot " + action + " " + this + ": " + why, cause);
  }

  @Override
  public String toString() {
    return "the directory " + root;
  }
}
