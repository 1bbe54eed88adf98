package io.troupe.persistence.database;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Checks a file of a database, and tells a bad sector from a disk that fails as a whole. */
public final class FileCheck {
  private static final int READ_ATTEMPTS = 2;

  /** The name of a file that is written to see whether the disk works. */
  private static final String PROBE = "probe";

  private FileCheck() {}

  /** Reads a file, and says whether its content is right. It may be run twice. */
  @FunctionalInterface
  public interface Check {
    boolean passes(FileChannel channel) throws IOException;
  }

  /**
   * Runs a check of a file. A file that cannot be read, twice, while the disk takes writes, has a
   * bad sector and does not pass.
   *
   * @throws IOException if the file does not open, or the whole disk fails
   */
  public static boolean passes(Path file, Check check) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      for (int attempt = 0; attempt < READ_ATTEMPTS; attempt++) {
        try {
          return check.passes(channel);
        } catch (IOException unreadable) {
          if (!channel.isOpen() || !takesWrites(file.resolveSibling(PROBE))) {
            throw unreadable;
          }
        }
      }
      return false;
    } catch (BufferUnderflowException | IllegalArgumentException | IndexOutOfBoundsException e) {
      return false;
    }
  }

  private static boolean takesWrites(Path probe) {
    try {
      try (FileChannel channel =
          FileChannel.open(probe, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        channel.write(ByteBuffer.allocate(1));
        channel.force(true);
      }
      Files.deleteIfExists(probe);
      return true;
    } catch (IOException failed) {
      return false;
    }
  }
}
