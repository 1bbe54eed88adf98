package io.troupe.mover;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a {@link SeededMigration}. {@code -Dseed} sets the first seed, and {@code -Dseeds} their
 * number.
 */
@Tag("full")
@Tag("postgres")
class SeededMigrationTest {
  @TempDir private Path directory;

  @Test
  void after_each_switch_all_recoveries_and_queries_equal_those_of_stock_pekko() throws Exception {
    long first = Long.getLong("seed", 1);
    for (long seed = first; seed < first + Integer.getInteger("seeds", 1); seed++) {
      System.out.println("SeededMigrationTest: -Dseed=" + seed);
      try (PostgresServer server = new PostgresServer()) {
        String url = server.create("shop");
        Path own = Files.createDirectory(directory.resolve("seed-" + seed));
        try (ShopCluster cluster = new ShopCluster(url, own, /* isFirstHere= */ true)) {
          SeededMigration migration = new SeededMigration(seed, server, url, cluster);
          try {
            migration.run();
          } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError("with -Dseed=" + seed + ": " + failure, failure);
          } finally {
            System.out.println("SeededMigrationTest: drew " + migration.drawn());
          }
        }
      }
    }
  }
}
