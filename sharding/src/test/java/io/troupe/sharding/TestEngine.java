package io.troupe.sharding;

import io.troupe.persistence.database.StateOptions;

/** The engines on which tests keep the shards' state. */
public enum TestEngine {
  NATIVE,
  JAVA,
  ROCKSDB;

  /** The engine of tests that name none. The tests' application.conf reads the same variable. */
  public static final TestEngine USUAL =
      StateOptions.ROCKSDB.equals(System.getenv("TROUPE_TEST_ENGINE")) ? ROCKSDB : NATIVE;

  /** Returns the value of {@code troupe.sharding.state.engine}. */
  public String configuredName() {
    return this == ROCKSDB ? StateOptions.ROCKSDB : StateOptions.LEVELDB;
  }

  /** Returns whole lines of HOCON that choose this engine. The journal stays on LevelDB. */
  public String settings() {
    return """

    troupe.sharding.state { engine = %s, native = %s }
    troupe.persistence.leveldb.journal.native = %2$s
    """
        .formatted(configuredName(), this != JAVA);
  }

  public StateOptions options(int writeBufferBytes) {
    return new StateOptions(configuredName(), this != JAVA, writeBufferBytes, 64 << 20);
  }
}
