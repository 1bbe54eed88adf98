package io.troupe.sharding.internal.migration.export;

import static java.util.Objects.requireNonNull;

import io.troupe.persistence.Directories;
import io.troupe.persistence.FileAccess;
import io.troupe.persistence.FreeNames;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A file that gets its name when it is complete, and replaces none. */
final class ExportFile implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(ExportFile.class);

  private final Path file;

  private final Path partial;
  private final FileChannel channel;

  /**
   * @param file an absolute path
   */
  ExportFile(Path file, FileAccess access) throws IOException {
    this.file = file;
    this.partial = partialFor(file, "file");
    this.channel = access.open(partial, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
  }

  /** Returns a stream that the caller flushes, and does not close. */
  OutputStream content() {
    return new BufferedOutputStream(Channels.newOutputStream(channel), 1 << 16);
  }

  /** Names the file, unless a last check throws. */
  void complete(Runnable lastCheck) throws IOException {
    channel.force(true);
    lastCheck.run();
    if (!FreeNames.give(partial, file)) {
      throw taken(file, "file");
    }
    Files.deleteIfExists(partial);
    Directories.sync(requireNonNull(file.getParent()));
  }

  /** Deletes what is not complete. Any thread may call it, also while another one writes. */
  void abandon() {
    try {
      Files.deleteIfExists(partial);
    } catch (IOException failed) {
      LOG.warn("{} has a part of an export, and cannot be deleted: delete it", partial, failed);
    }
  }

  /** Returns a free name beside a new file or directory, as {@code what} says. */
  static Path partialFor(Path path, String what) throws IOException {
    Path parent = path.getParent();
    if (parent == null || Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
      throw taken(path, what);
    } else if (!Files.isDirectory(parent)) {
      throw new IOException(parent + " is no directory on this node");
    }
    return parent.resolve("troupe-export-" + UUID.randomUUID() + ".partial");
  }

  static IOException taken(Path path, String what) {
    return new IOException(path + " exists: name a new " + what);
  }

  @Override
  public void close() throws IOException {
    channel.close();
    Files.deleteIfExists(partial);
  }
}
