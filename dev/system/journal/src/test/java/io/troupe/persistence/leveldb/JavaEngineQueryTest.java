package io.troupe.persistence.leveldb;

import org.junit.jupiter.api.Tag;

@Tag("full")
class JavaEngineQueryTest extends QueriesBeyondContract {
  @Override
  boolean useNative() {
    return false;
  }
}
