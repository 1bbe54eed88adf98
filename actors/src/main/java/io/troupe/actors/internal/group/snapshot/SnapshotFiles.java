package io.troupe.actors.internal.group.snapshot;

import io.troupe.persistence.Directories;
import io.troupe.persistence.DurableFile;
import io.troupe.persistence.DurableFileWriter;
import io.troupe.protocols.LogPosition;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The snapshots of one group on this node: one crash-durable file each, named after its position.
 * Each starts with a header, so that a file under a wrong name is noticed; what follows is the
 * machine's ({@code docs/internals/formats.md}). Blocks; one thread at a time.
 */
final class SnapshotFiles {
  private static final int MAGIC = 0x5452534E; // "TRSN"
  private static final int FORMAT = 1;
  private static final Pattern NAME = Pattern.compile("(\\p{Nd}{19})-(\\p{Nd}{19})\\.snapshot");

  private final Path directory;

  SnapshotFiles(Path directory) {
    this.directory = directory;
  }

  /** Creates the directory, and deletes the files that a crash has left unfinished. */
  void prepare() throws IOException {
    Directories.create(directory);
    DurableFile.deleteLeftovers(directory);
    // Earlier releases wrote the digits of the default locale.
    for (Path file : list()) {
      Path renamed = parse(file).map(this::path).orElse(file);
      if (!renamed.equals(file)) {
        Files.move(file, renamed, StandardCopyOption.ATOMIC_MOVE);
      }
    }
  }

  Path path(LogPosition position) {
    return directory.resolve(
        String.format(Locale.ROOT, "%019d-%019d.snapshot", position.index(), position.term()));
  }

  boolean exists(LogPosition position) {
    return Files.exists(path(position));
  }

  DurableFile open(LogPosition position) throws IOException {
    return DurableFile.open(path(position));
  }

  DurableFileWriter create(LogPosition position) throws IOException {
    return DurableFileWriter.create(path(position));
  }

  long write(LogPosition position, DurableFile.Content content) throws IOException {
    DurableFile.write(
        path(position),
        out -> {
          out.write(header(position));
          content.writeTo(out);
        });
    return Files.size(path(position));
  }

  /** Returns what a snapshot starts with. */
  static byte[] header(LogPosition position) {
    return ByteBuffer.allocate(2 * Integer.BYTES + 2 * Long.BYTES)
        .putInt(MAGIC)
        .putInt(FORMAT)
        .putLong(position.index())
        .putLong(position.term())
        .array();
  }

  /** The machine's part of an open snapshot. */
  InputStream machineState(DurableFile file, LogPosition position) throws IOException {
    InputStream in = file.newInputStream();
    DataInputStream header = new DataInputStream(in);
    int magic = header.readInt();
    int format = header.readInt();
    if (magic != MAGIC || format != FORMAT) {
      throw new IOException(
          file.path()
              + " is not a Troupe snapshot of format "
              + FORMAT
              + " (found "
              + format
              + ")");
    }
    LogPosition found = positionOf(header.readLong(), header.readLong());
    if (!found.equals(position)) {
      throw new IOException(file.path() + " holds the snapshot at " + found + ": it was renamed");
    }
    return in;
  }

  /** Returns the size of the newest snapshot, or 0 if there is none. */
  long newestBytes() throws IOException {
    List<Path> all = list().stream().filter(file -> parse(file).isPresent()).toList();
    return all.isEmpty() ? 0 : Files.size(all.getLast());
  }

  /** Returns the positions of all snapshots. */
  List<LogPosition> positions() throws IOException {
    return list().stream().flatMap(file -> parse(file).stream()).toList();
  }

  /** Deletes the snapshots before {@code index}. */
  void deleteBefore(long index) throws IOException {
    for (Path file : list()) {
      Optional<LogPosition> position = parse(file);
      if (position.isPresent() && position.get().index() < index) {
        DurableFile.delete(file);
      }
    }
  }

  private List<Path> list() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static Optional<LogPosition> parse(Path file) {
    Matcher name = NAME.matcher(file.getFileName().toString());
    return name.matches()
        ? Optional.of(positionOf(Long.parseLong(name.group(1)), Long.parseLong(name.group(2))))
        : Optional.empty();
  }

  private static LogPosition positionOf(long index, long term) {
    return new LogPosition(term, index);
  }
}
