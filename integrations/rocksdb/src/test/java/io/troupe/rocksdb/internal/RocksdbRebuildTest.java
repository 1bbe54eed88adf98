package io.troupe.rocksdb.internal;

import static io.troupe.persistence.database.TestedEngine.ROCKSDB;

import io.troupe.persistence.database.StateRebuildContract;
import io.troupe.persistence.database.TestedEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

class RocksdbRebuildTest extends StateRebuildContract {
  static List<TestedEngine> engines() {
    return List.of(ROCKSDB);
  }

  @Override
  protected List<Path> liveTables() throws IOException {
    return Steps.tablesIn(directory);
  }
}
