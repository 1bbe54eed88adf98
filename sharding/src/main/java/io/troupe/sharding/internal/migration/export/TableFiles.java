package io.troupe.sharding.internal.migration.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.troupe.persistence.Directories;
import io.troupe.persistence.FileAccess;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A directory with the tables of each type. It gets its name when it is complete, and replaces
 * none.
 */
final class TableFiles implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(TableFiles.class);

  /**
   * The table of all that a query should know before it trusts its result. A query that reads all
   * files with the ending {@code jsonl} must not find it.
   */
  static final String CAVEATS = "caveats.ndjson";

  /** Each table is an open file. */
  private static final int MAX_TABLES = 500;

  private static final int MAX_NAME = 100;

  private record Table(String type, String kind) {}

  private record Open(FileChannel channel, OutputStream out) {}

  private final Path directory;

  private final Path partial;
  private final FileAccess access;
  private final Map<Table, Open> tables = new HashMap<>();
  private final List<Open> files = new ArrayList<>();
  private @Nullable Open caveats;

  /** By their names in lower case, as some file systems ignore the case. */
  private final Map<String, String> types = new HashMap<>();

  TableFiles(Path directory, FileAccess access) throws IOException {
    this.directory = directory;
    this.partial = ExportFile.partialFor(directory, "directory");
    this.access = access;
    access.createDirectory(partial);
  }

  /**
   * @param kind "events" or "states"
   */
  void add(String type, String kind, JsonLine line) throws IOException {
    Table table = new Table(type, kind);
    Open file = tables.get(table);
    if (file == null) {
      if (tables.size() == MAX_TABLES) {
        throw new IOException(
            "there are more than " + MAX_TABLES + " tables: choose a type with --type");
      }
      file = create(nameOf(type) + "." + kind + ".jsonl");
      tables.put(table, file);
    }
    write(file, line);
  }

  void addCaveat(JsonLine line) throws IOException {
    write(caveats(), line);
  }

  private Open caveats() throws IOException {
    if (caveats == null) {
      caveats = create(CAVEATS);
    }
    return caveats;
  }

  private Open create(String name) throws IOException {
    FileChannel channel =
        access.open(partial.resolve(name), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    Open file =
        new Open(channel, new BufferedOutputStream(Channels.newOutputStream(channel), 32 << 10));
    files.add(file);
    return file;
  }

  private static void write(Open file, JsonLine line) throws IOException {
    file.out().write(line.toString().getBytes(UTF_8));
    file.out().write('\n');
  }

  /** A type that is no safe name of a file keeps its safe characters, and gets a digest. */
  private String nameOf(String type) {
    String safe =
        type.substring(0, Math.min(type.length(), MAX_NAME)).replaceAll("^-|[^\\w-]|^$", "_");
    return safe.equals(type)
            && types.computeIfAbsent(type.toLowerCase(Locale.ROOT), free -> type).equals(type)
        ? type
        : safe + "." + UUID.nameUUIDFromBytes(type.getBytes(UTF_8));
  }

  /** Names the directory, unless a last check throws. */
  void complete(Runnable lastCheck) throws IOException {
    // A query fails on a missing file, so this table exists also without a line.
    caveats();
    for (Open file : files) {
      file.out().flush();
      file.channel().force(true);
      file.channel().close();
    }
    Directories.sync(partial);
    lastCheck.run();
    rename();
    Directories.sync(requireNonNull(directory.getParent()));
  }

  private synchronized void rename() throws IOException {
    try {
      Files.move(partial, directory);
    } catch (FileAlreadyExistsException e) {
      throw ExportFile.taken(directory, "directory");
    }
  }

  /** Deletes what is not complete. Any thread may call it, also while another one writes. */
  synchronized void abandon() {
    try {
      if (Files.exists(partial)) {
        Directories.deleteAll(partial);
      }
    } catch (IOException failed) {
      LOG.warn("{} has a part of an export, and cannot be deleted: delete it", partial, failed);
    }
  }

  @Override
  public void close() throws IOException {
    try {
      for (Open file : files) {
        file.channel().close();
      }
    } finally {
      abandon();
    }
  }
}
