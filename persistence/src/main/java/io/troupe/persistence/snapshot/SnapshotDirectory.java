package io.troupe.persistence.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.DataDirectory;
import io.troupe.persistence.Directories;
import io.troupe.persistence.DirectoryAnchor;
import io.troupe.persistence.DurableFile;
import io.troupe.persistence.plugin.ReferenceCounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files of snapshots. There is a directory for each persistence id, and in it a file {@code
 * SEQUENCENR-TIMESTAMP.snapshot} for each snapshot.
 */
final class SnapshotDirectory implements ReferenceCounts.Shared {
  private static final Map<String, String> OWNER = Map.of("holds", "snapshots");

  /** Earlier releases wrote the digits of the default locale. */
  private static final Pattern NAME = Pattern.compile("(\\p{Nd}+)-(\\p{Nd}+)\\.snapshot");

  private static final int MAX_NAME_LENGTH = 180;
  private static final int PREFIX_LENGTH = 100;

  private final DataDirectory directory;

  private SnapshotDirectory(DataDirectory directory) {
    this.directory = directory;
  }

  /** A snapshot as its file name tells it. The file need not be readable. */
  record Entry(Path file, long sequenceNr, long timestamp) {}

  static SnapshotDirectory open(Path path) throws IOException {
    SnapshotDirectory files = new SnapshotDirectory(DataDirectory.open(path, OWNER));
    try (var children = Files.newDirectoryStream(path, Files::isDirectory)) {
      for (Path child : children) {
        DurableFile.deleteLeftovers(child);
      }
      return files;
    } catch (Throwable e) {
      files.close();
      throw e;
    }
  }

  /** Returns the file for a snapshot, and creates its directory. */
  Path fileFor(String persistenceId, long sequenceNr, long timestamp) throws IOException {
    Path parent = directoryOf(persistenceId);
    Directories.create(parent);
    return parent.resolve(String.format(Locale.ROOT, "%020d-%d.snapshot", sequenceNr, timestamp));
  }

  /** Returns the snapshots of a persistence id, newest first. */
  List<Entry> list(String persistenceId) throws IOException {
    DirectoryAnchor.require(directory.path()); // a directory that is gone would seem empty
    List<Entry> entries = new ArrayList<>();
    try (var files = Files.newDirectoryStream(directoryOf(persistenceId))) {
      for (Path file : files) {
        Matcher name = NAME.matcher(file.getFileName().toString());
        if (name.matches()) {
          entries.add(
              new Entry(file, Long.parseLong(name.group(1)), Long.parseLong(name.group(2))));
        }
      }
    } catch (NoSuchFileException e) {
      return new ArrayList<>();
    }
    entries.sort(
        Comparator.comparingLong(Entry::sequenceNr).thenComparingLong(Entry::timestamp).reversed());
    return entries;
  }

  @Override
  public void close() {
    directory.close();
  }

  private Path directoryOf(String persistenceId) {
    return directory.resolve(encode(persistenceId));
  }

  /**
   * Returns a file name for any persistence id. Letters, digits, {@code -} and {@code _} stay,
   * other bytes become {@code %xx}, and a long name ends with a digest. With other names, snapshots
   * that exist would not be found, and nobody would notice.
   */
  static String encode(String persistenceId) {
    StringBuilder name = new StringBuilder("id-");
    for (byte b : persistenceId.getBytes(UTF_8)) {
      char c = (char) (b & 0xff);
      boolean isPlain = c < 128 && (Character.isLetterOrDigit(c) || c == '-' || c == '_');
      name.append(isPlain ? String.valueOf(c) : "%" + HexFormat.of().toHexDigits(b));
    }
    return name.length() <= MAX_NAME_LENGTH
        ? name.toString()
        : name.substring(0, PREFIX_LENGTH) + "~" + digest(persistenceId);
  }

  private static String digest(String text) {
    try {
      MessageDigest sha = MessageDigest.getInstance("SHA-256");
      return HexFormat.of().formatHex(sha.digest(text.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
