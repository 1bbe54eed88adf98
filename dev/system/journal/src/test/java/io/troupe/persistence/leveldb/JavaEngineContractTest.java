package io.troupe.persistence.leveldb;

import org.junit.jupiter.api.Tag;

@Tag("ci")
class JavaEngineContractTest extends LeveldbJournalContract {
  @Override
  boolean useNative() {
    return false;
  }
}
