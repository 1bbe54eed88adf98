package io.troupe.persistence.database;

import java.io.IOException;
import java.nio.file.Path;

/** The engines for the contracts of this package, which troupe-rocksdb compiles and runs, too. */
public enum TestedEngine {
  NATIVE,
  JAVA,
  ROCKSDB;

  public StateOptions options(int writeBufferBytes) {
    return this == ROCKSDB
        ? new StateOptions(StateOptions.ROCKSDB, true, writeBufferBytes, 32 << 20)
        : StateOptions.leveldb(this == NATIVE, writeBufferBytes);
  }

  public StateDatabase open(Path directory, int writeBufferBytes) throws IOException {
    return StateDatabase.open(directory, options(writeBufferBytes));
  }

  /** Returns another engine that reads the files of this one, or else this one. */
  TestedEngine withSameFiles() {
    return switch (this) {
      case NATIVE -> JAVA;
      case JAVA -> NATIVE;
      case ROCKSDB -> ROCKSDB;
    };
  }
}
