package io.troupe.persistence.database;

import io.troupe.persistence.DiskSpace;

/**
 * The options with which a {@link StateDatabase} is opened.
 *
 * @param engine the name of a {@link StateEngine}
 * @param useNative whether LevelDB tries its native library before the slower port to Java
 * @param writeBufferBytes about so many bytes of the newest changes would not survive a crash
 * @param memoryBytes the bound for RocksDB's memory outside the heap; LevelDB ignores it
 */
public record StateOptions(
    String engine, boolean useNative, int writeBufferBytes, long memoryBytes) {
  public static final String LEVELDB = "leveldb";
  public static final String ROCKSDB = "rocksdb";

  public static StateOptions leveldb(boolean useNative, int writeBufferBytes) {
    return new StateOptions(LEVELDB, useNative, writeBufferBytes, 0);
  }

  /** Returns these options with a write buffer that suits a volume. */
  StateOptions fittedTo(DiskSpace disk) {
    return new StateOptions(
        engine, useNative, disk.stateBufferBytes(writeBufferBytes), memoryBytes);
  }

  public boolean isLeveldb() {
    return engine.equals(LEVELDB);
  }
}
