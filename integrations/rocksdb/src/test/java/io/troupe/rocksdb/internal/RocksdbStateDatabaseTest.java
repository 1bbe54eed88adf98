package io.troupe.rocksdb.internal;

import static io.troupe.persistence.database.TestedEngine.ROCKSDB;

import io.troupe.persistence.database.StateDatabaseContract;
import io.troupe.persistence.database.TestedEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RocksdbStateDatabaseTest extends StateDatabaseContract {
  static List<TestedEngine> engines() {
    return List.of(ROCKSDB);
  }

  @Override
  protected Path liveTable() throws IOException {
    return Steps.tablesIn(directory.resolve("state")).get(0);
  }

  @Test
  @Tag("ci")
  void a_small_change_becomes_durable_without_another() throws IOException {
    awaitSmallChange(ROCKSDB);
  }
}
