package io.troupe.persistence;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;

/**
 * Writes one {@link DurableFile} from its start to its end, as a stream or in chunks.
 *
 * <p>Nothing can be seen under the file's name before {@link #commit} returns; then the content
 * survives a crash. Closing without a commit leaves the previous content as it was. Several writers
 * of the same name may be open; the last commit wins.
 *
 * <p>The file is synced after every 8 MiB, so that the fsync in {@code commit} is short and other
 * writers of the disk need not wait for it.
 *
 * <p>Threads: one at a time. After an {@link IOException} only {@link #close} makes sense.
 */
public final class DurableFileWriter implements AutoCloseable {
  static final String TEMPORARY_SUFFIX = ".tmp";

  private static final long PUSH_BYTES = 8L << 20;
  private static final AtomicLong WRITERS = new AtomicLong();

  private final Path file;
  private final Path temporary;
  private final FileChannel channel;
  private final CRC32C crc = new CRC32C();
  private long position;
  private long pushed;
  private boolean committed;

  private DurableFileWriter(Path file, Path temporary, FileChannel channel) {
    this.file = file;
    this.temporary = temporary;
    this.channel = channel;
  }

  /** Starts to write a file, whose directory must exist. */
  public static DurableFileWriter create(Path file) throws IOException {
    DirectoryAnchor.require(file);
    String name = file.getFileName() + "." + WRITERS.incrementAndGet() + TEMPORARY_SUFFIX;
    Path temporary = DurableFile.parentOf(file).resolve(name);
    FileChannel channel =
        FileAccess.inheritedBy(temporary)
            .open(
                temporary,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE);
    return new DurableFileWriter(file, temporary, channel);
  }

  /** Returns how many bytes were written. The next chunk must start there. */
  public long position() {
    return position;
  }

  /** Returns the CRC-32C of what was written. */
  public int checksum() {
    return (int) crc.getValue();
  }

  /** Appends the buffer's remaining bytes. */
  public void append(ByteBuffer bytes) throws IOException {
    crc.update(bytes.duplicate());
    while (bytes.hasRemaining()) {
      position += channel.write(bytes);
    }
    if (position - pushed >= PUSH_BYTES) {
      channel.force(false);
      pushed = position;
    }
  }

  /**
   * Appends a chunk that must start at {@link #position}.
   *
   * @throws IllegalArgumentException if it starts elsewhere; nothing is written, and the right
   *     chunk may still be appended
   */
  public void append(long offset, ByteBuffer chunk) throws IOException {
    if (offset != position) {
      throw new IllegalArgumentException(
          file + ": chunk starts at " + offset + ", expected " + position);
    }
    append(chunk);
  }

  /** Returns a stream that appends to the file. It has no buffer, and closing it does nothing. */
  public OutputStream stream() {
    return new OutputStream() {
      @Override
      public void write(int b) throws IOException {
        append(ByteBuffer.wrap(new byte[] {(byte) b}));
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        append(ByteBuffer.wrap(bytes, offset, length));
      }
    };
  }

  /** Makes what was written durable under the file's name. */
  public void commit() throws IOException {
    if (committed) {
      throw new IllegalStateException(file + " is already committed");
    }
    ByteBuffer trailer = new Trailer(position, checksum()).encode();
    while (trailer.hasRemaining()) {
      channel.write(trailer);
    }
    channel.force(true);
    channel.close();
    Files.move(
        temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    committed = true;
    Directories.sync(DurableFile.parentOf(file));
  }

  /**
   * Commits if length and checksum are those of the sender's file ({@link DurableFile#length} and
   * {@link DurableFile#checksum}).
   *
   * @throws CorruptFileException if they differ; nothing becomes visible
   */
  public void commit(long expectedLength, int expectedChecksum) throws IOException {
    if (position != expectedLength || checksum() != expectedChecksum) {
      throw new CorruptFileException(
          file,
          String.format(
              "received content differs: expected %d bytes with CRC %08x, found %d with %08x",
              expectedLength, expectedChecksum, position, checksum()));
    }
    commit();
  }

  /** Closes the file. What was written is discarded if there was no {@link #commit}. */
  @Override
  public void close() throws IOException {
    channel.close();
    if (!committed) {
      Files.deleteIfExists(temporary);
    }
  }
}
