package io.troupe.persistence.database;

/**
 * The options with which a {@link StateDatabase} is opened.
 *
 * @param writeBufferBytes about so many bytes of the newest changes would not survive a crash
 * @param memoryBytes the bound for RocksDB's memory outside the heap
 */
public record StateOptions(int writeBufferBytes, long memoryBytes) {
  /** Returns options with the memory that a write buffer needs, and at least 32 MiB. */
  public static StateOptions ofBuffer(int writeBufferBytes) {
    return new StateOptions(writeBufferBytes, Math.max(32 << 20, 4L * writeBufferBytes));
  }
}
