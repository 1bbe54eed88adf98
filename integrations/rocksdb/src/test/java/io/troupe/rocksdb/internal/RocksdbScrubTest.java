package io.troupe.rocksdb.internal;

import static io.troupe.persistence.database.TestedEngine.ROCKSDB;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.database.ScrubContract;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateDatabase.Changes;
import io.troupe.persistence.database.TestedEngine;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RocksdbScrubTest extends ScrubContract {
  static List<TestedEngine> engines() {
    return List.of(ROCKSDB);
  }

  /** The last merge replaces a table of which the secret is the first and the last key. */
  @Test
  void the_manifest_keeps_no_key_of_a_replaced_table() throws IOException {
    try (StateDatabase database = ROCKSDB.open(directory, 1 << 20)) {
      database.write(new Changes().put(bytes("bSECRET"), bytes("value")));
      Steps.flush(database);
      assertThat(filesWith("SECRET", directory))
          .anyMatch(file -> file.toString().contains("MANIFEST"));

      database.write(new Changes().delete(bytes("bSECRET")));
      database.scrub(List.of(bytes("c"), bytes("b"))).toCompletableFuture().join();

      assertThat(filesWith("SECRET", directory)).isEmpty();
    }
  }

  @Test
  void a_scan_that_holds_a_replaced_table_is_waited_for() throws IOException {
    try (StateDatabase database = ROCKSDB.open(directory, 1 << 20)) {
      database.write(new Changes().put(bytes("bb"), bytes("SECRET")));
      Steps.flush(database);
      List<CompletableFuture<Void>> scrub = new ArrayList<>();

      database.scan(
          bytes("b"),
          (key, value) -> {
            database.write(new Changes().delete(key));
            scrub.add(database.scrub(List.of(bytes("b"))).toCompletableFuture());
            assertThat(scrub.get(0)).failsWithin(Duration.ofMillis(500));
            return false;
          });
      scrub.get(0).join();

      assertThat(filesWith("SECRET", directory)).isEmpty();
    }
  }
}
