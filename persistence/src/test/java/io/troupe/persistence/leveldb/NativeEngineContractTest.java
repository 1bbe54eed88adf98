package io.troupe.persistence.leveldb;

import org.junit.jupiter.api.Tag;

@Tag("nodes")
class NativeEngineContractTest extends LeveldbJournalContract {
  @Override
  boolean useNative() {
    return true;
  }
}
