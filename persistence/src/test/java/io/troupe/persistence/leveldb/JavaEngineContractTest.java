package io.troupe.persistence.leveldb;

import org.junit.jupiter.api.Tag;

@Tag("nodes")
class JavaEngineContractTest extends LeveldbJournalContract {
  @Override
  boolean useNative() {
    return false;
  }
}
