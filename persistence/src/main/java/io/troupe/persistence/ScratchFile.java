package io.troupe.persistence;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.zip.CRC32C;
import org.apache.pekko.annotation.InternalApi;

/**
 * Holds on disk what only this process needs and memory has no room for. The file has no name, so
 * that nothing of it is left after {@link #close} or the end of the process.
 *
 * <p>Threads: one may append; any may read what was appended.
 */
@InternalApi
public final class ScratchFile implements AutoCloseable {
  private static final AtomicLong FILES = new AtomicLong();

  private final Path path;
  private final FileChannel channel;
  private final Supplier<DiskSpace> disk;
  private final ToLongFunction<DiskSpace> leastFree;
  private long length;

  private ScratchFile(
      Path path,
      FileChannel channel,
      Supplier<DiskSpace> disk,
      ToLongFunction<DiskSpace> leastFree) {
    this.path = path;
    this.channel = channel;
    this.disk = disk;
    this.leastFree = leastFree;
  }

  /** Says where some bytes are in the file, and what their CRC-32C is. */
  public record Place(long offset, int size, int checksum) {}

  /**
   * Makes a file in a directory, which is created if it does not exist. The file stops growing
   * before it takes room which a node on this disk would need.
   */
  public static ScratchFile create(Path directory) throws IOException {
    Directories.create(directory);
    return create(directory, new DiskGauge(directory)::now, DiskSpace::spareBytes);
  }

  /**
   * Does the same for bytes that would fill the heap of a replica. The file grows for as long as
   * replicas run.
   */
  public static ScratchFile createForReplica(Path directory) throws IOException {
    Directories.create(directory);
    return createForReplica(directory, new DiskGauge(directory)::now);
  }

  static ScratchFile createForReplica(Path directory, Supplier<DiskSpace> disk) throws IOException {
    return create(directory, disk, DiskSpace::floorBytes);
  }

  private static ScratchFile create(
      Path directory, Supplier<DiskSpace> disk, ToLongFunction<DiskSpace> leastFree)
      throws IOException {
    String name = "scratch." + FILES.incrementAndGet() + DurableFileWriter.TEMPORARY_SUFFIX;
    Path path = directory.resolve(name);
    FileChannel channel =
        FileAccess.OWNER.open(
            path,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE);
    try {
      Files.deleteIfExists(path);
      return new ScratchFile(path, channel, disk, leastFree);
    } catch (Throwable e) {
      channel.close();
      throw e;
    }
  }

  /** Returns how many bytes were appended, to who appends them. */
  public long length() {
    return length;
  }

  /** Appends all of {@code bytes}, unless the disk has too little room. */
  public Place append(byte[] bytes) throws IOException {
    DiskSpace now = disk.get();
    long least = leastFree.applyAsLong(now);
    if (now.freeBytes() < least) {
      throw new IOException(
          "less than %s are free for temporary files in %s"
              .formatted(DiskSpace.inMib(least), DurableFile.parentOf(path)));
    }
    long offset = length;
    ByteBuffer left = ByteBuffer.wrap(bytes);
    while (left.hasRemaining()) {
      length += channel.write(left, length);
    }
    return new Place(offset, bytes.length, checksum(bytes));
  }

  /**
   * Returns the bytes that were appended at {@code place}.
   *
   * @throws CorruptFileException if the disk returns other bytes
   */
  public byte[] read(Place place) throws IOException {
    byte[] bytes = new byte[place.size];
    DurableFile.readFully(path, channel, ByteBuffer.wrap(bytes), place.offset);
    if (checksum(bytes) != place.checksum) {
      throw new CorruptFileException(path, "checksum differs: its content was altered");
    }
    return bytes;
  }

  /** Frees the space. What was appended cannot be read any more. */
  @Override
  public void close() throws IOException {
    channel.close();
  }

  private static int checksum(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }
}
