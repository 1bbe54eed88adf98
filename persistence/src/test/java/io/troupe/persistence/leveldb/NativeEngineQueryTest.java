package io.troupe.persistence.leveldb;

import org.junit.jupiter.api.Tag;

@Tag("nodes")
class NativeEngineQueryTest extends QueriesBeyondContract {
  @Override
  boolean useNative() {
    return true;
  }
}
