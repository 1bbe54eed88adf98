package io.troupe.persistence;

import java.io.File;
import java.nio.file.Path;
import org.apache.pekko.annotation.InternalApi;

/**
 * The free and the total bytes of a volume, and all limits that follow from its reserve. From the
 * largest amount of free space to the least:
 *
 * <ol>
 *   <li>{@link #lowBytes}: health asks for room;
 *   <li>{@link #resumeBytes}: users' writes are taken again;
 *   <li>{@link #reserveBytes}: users' writes are refused;
 *   <li>{@link #spareBytes}: no temporary file of a job grows, and no snapshot is received;
 *   <li>{@link #floorBytes}: the engines get no more work;
 *   <li>{@link #lastBytes}: LevelDB is neither opened nor written to.
 * </ol>
 *
 * <p>If the size is not known, it is 0, and so are all these limits.
 */
@InternalApi
public record DiskSpace(long freeBytes, long totalBytes, long reserveBytes) {
  private static final long MIB = 1 << 20;

  /**
   * The reserve of an empty store: twice the largest floor, which so is the same for all stores.
   */
  private static final long LEAST_NEED = 512 * MIB;

  /**
   * Has the reserve that suffices for any store: a tenth of the volume. Merges of LevelDB need more
   * of a small volume. No merge grows with a large volume, which others may have nearly filled.
   */
  public DiskSpace(long freeBytes, long totalBytes) {
    this(
        freeBytes,
        totalBytes,
        Math.min(2048 * MIB, Math.max(Math.min(64 * MIB, totalBytes / 4), totalBytes / 10)));
  }

  /** Measures the volume of a file or directory that exists. Asks the file system. */
  public static DiskSpace of(Path path) {
    File file = path.toFile();
    long free = file.getUsableSpace(); // first: if the file goes in between, the size is unknown
    return new DiskSpace(free, file.getTotalSpace());
  }

  public long lowBytes() {
    return 2 * reserveBytes();
  }

  public long resumeBytes() {
    return reserveBytes() * 3 / 2;
  }

  /** Lowers the reserve to what a store needs: no merge writes more than the store has. */
  public DiskSpace forStoreOf(long storedBytes) {
    return withReserve(Math.min(reserveBytes, LEAST_NEED + storedBytes));
  }

  public DiskSpace withReserve(long bytes) {
    return totalBytes == 0 ? this : new DiskSpace(freeBytes, totalBytes, bytes);
  }

  public long spareBytes() {
    return floorBytes() * 3 / 2;
  }

  /** Returns the room for the flushes and the merge that an engine may have under way. */
  public long floorBytes() {
    return Math.min(256 * MIB, reserveBytes() / 2);
  }

  public long lastBytes() {
    return floorBytes() / 4;
  }

  /**
   * Returns the write buffer of a state on this volume. RocksDB merges about 24 buffers at a time,
   * which then take half of the reserve.
   */
  public int stateBufferBytes(int configured) {
    return share(configured, 512);
  }

  /** Returns the write buffer of a journal on this volume. Its logs take 3.5 times as much. */
  public int journalBufferBytes(int configured) {
    return share(configured, 32);
  }

  private int share(int configured, int parts) {
    return totalBytes == 0
        ? configured
        : (int) Math.min(configured, Math.max(MIB / 4, totalBytes / parts));
  }

  /** Returns a number of bytes for a message, rounded up. */
  public static String inMib(long bytes) {
    return (bytes + MIB - 1) / MIB + " MiB";
  }
}
