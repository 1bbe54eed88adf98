package io.troupe.sharding.internal.migration.export;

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
  private final Path directory;
  private final Path partial;
  private final FileChannel channel;

  /**
   * @param file an absolute path
   */
  ExportFile(Path file, FileAccess access) throws IOException {
    Path parent = file.getParent();
    if (parent == null || Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw taken(file);
    } else if (!Files.isDirectory(parent)) {
      throw new IOException(parent + " is no directory on this node");
    }
    this.file = file;
    this.directory = parent;
    this.partial = parent.resolve("troupe-export-" + UUID.randomUUID() + ".partial");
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
      throw taken(file);
    }
    Files.deleteIfExists(partial);
    Directories.sync(directory);
  }

  /** Deletes what is not complete. Any thread may call it, also while another one writes. */
  void abandon() {
    try {
      Files.deleteIfExists(partial);
    } catch (IOException failed) {
      LOG.warn("{} has a part of an export, and cannot be deleted: delete it", partial, failed);
    }
  }

  private static IOException taken(Path file) {
    return new IOException(file + " exists: name a new file");
  }

  @Override
  public void close() throws IOException {
    channel.close();
    Files.deleteIfExists(partial);
  }
}
