package io.troupe.persistence;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/**
 * Reads a whole file that {@link DurableFileWriter} has written, after verifying it.
 *
 * <p>{@link #open} reads the file once and checks length and CRC-32C before it returns. It needs a
 * small buffer only, whatever the size of the file. Later reads come from the same open file, so
 * that a later {@link #write} or {@link #delete} under the same name does not disturb a reader.
 *
 * <p>The content starts at offset 0, and 28 bytes with its length and checksum follow it ({@code
 * docs/internals/formats.md}). While a file is being written it is called {@code NAME.N.tmp} in the
 * same directory; {@link #deleteLeftovers} deletes those that a crash has left.
 *
 * <p>Threads: any number may use {@link #readChunk}; each stream belongs to one.
 */
public final class DurableFile implements AutoCloseable {
  private static final int BUFFER_BYTES = 64 * 1024;

  private final Path file;
  private final FileChannel channel;
  private final Trailer trailer;

  private DurableFile(Path file, FileChannel channel, Trailer trailer) {
    this.file = file;
    this.channel = channel;
    this.trailer = trailer;
  }

  /** Writes the content of a file. */
  @FunctionalInterface
  public interface Content {
    /** Writes everything to a stream that has a buffer. */
    void writeTo(OutputStream out) throws IOException;
  }

  /**
   * Creates or replaces a file. When this returns, the new content is durable. If it throws, or the
   * machine stops meanwhile, the previous content is still there.
   */
  public static void write(Path file, Content content) throws IOException {
    try (DurableFileWriter writer = DurableFileWriter.create(file)) {
      OutputStream buffered = new BufferedOutputStream(writer.stream(), BUFFER_BYTES);
      content.writeTo(buffered);
      buffered.flush();
      writer.commit();
    }
  }

  /**
   * Opens and verifies a file.
   *
   * @throws CorruptFileException if the file is truncated, altered, or of an unknown format
   * @throws java.nio.file.NoSuchFileException if there is none
   */
  public static DurableFile open(Path file) throws IOException {
    FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
    try {
      Trailer trailer = Trailer.read(file, channel);
      DurableFile opened = new DurableFile(file, channel, trailer);
      opened.verify();
      return opened;
    } catch (Throwable e) {
      channel.close();
      throw e;
    }
  }

  /** Verifies a small file, and returns its content. */
  public static byte[] readAll(Path file) throws IOException {
    try (DurableFile opened = open(file)) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream(Math.toIntExact(opened.length()));
      opened.newInputStream().transferTo(bytes);
      return bytes.toByteArray();
    }
  }

  /** Deletes the file, if there is one. The deletion is durable when this returns. */
  public static void delete(Path file) throws IOException {
    if (Files.deleteIfExists(file)) {
      Directories.sync(parentOf(file));
    }
  }

  /**
   * Deletes what unfinished writes of an earlier process have left in the directory. Call it before
   * the first write, while no other thread writes there.
   */
  public static void deleteLeftovers(Path directory) throws IOException {
    try (DirectoryStream<Path> leftovers =
        Files.newDirectoryStream(directory, "*" + DurableFileWriter.TEMPORARY_SUFFIX)) {
      for (Path leftover : leftovers) {
        Files.deleteIfExists(leftover);
      }
    }
  }

  public Path path() {
    return file;
  }

  /** Returns how many bytes the content has. */
  public long length() {
    return trailer.length();
  }

  /** Returns the CRC-32C of the content. */
  public int checksum() {
    return trailer.checksum();
  }

  /**
   * Reads up to {@code maxBytes} bytes from {@code offset} on. There are fewer only at the end of
   * the content, and none exactly there.
   *
   * @throws IllegalArgumentException if the offset is outside {@code 0..length()}
   */
  public ByteBuffer readChunk(long offset, int maxBytes) throws IOException {
    if (offset < 0 || offset > length() || maxBytes < 0) {
      throw new IllegalArgumentException(
          "offset " + offset + ", maxBytes " + maxBytes + " outside payload of " + length());
    }
    ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(maxBytes, length() - offset));
    readFully(file, channel, chunk, offset);
    return chunk.flip();
  }

  /** Returns a new stream over the content, which can be used until this file is closed. */
  public InputStream newInputStream() {
    return new PayloadStream();
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }

  private void verify() throws IOException {
    CRC32C crc = new CRC32C();
    ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    for (long at = 0; at < length(); at += buffer.limit()) {
      buffer.clear().limit((int) Math.min(buffer.capacity(), length() - at));
      readFully(file, channel, buffer, at);
      crc.update(buffer.flip());
    }
    if ((int) crc.getValue() != checksum()) {
      throw new CorruptFileException(file, "checksum differs: its content was altered");
    }
  }

  static void readFully(Path file, FileChannel channel, ByteBuffer into, long offset)
      throws IOException {
    long at = offset;
    while (into.hasRemaining()) {
      int read = channel.read(into, at);
      if (read < 0) {
        throw new CorruptFileException(file, "ends at byte " + at + ": it was truncated");
      }
      at += read;
    }
  }

  static Path parentOf(Path file) {
    Path parent = file.toAbsolutePath().getParent();
    if (parent == null) {
      throw new IllegalArgumentException(file + " is not a file in a directory");
    }
    return parent;
  }

  private final class PayloadStream extends ChunkStream {
    private long next;

    @Override
    protected ByteBuffer nextChunk() throws IOException {
      ByteBuffer chunk = readChunk(next, BUFFER_BYTES);
      next += chunk.limit();
      return chunk;
    }
  }
}
