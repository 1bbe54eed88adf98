package io.troupe.mover;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a {@link SeededMove}. {@code -Dseed} sets the first seed, and {@code -Dseeds} their number.
 */
class SeededMoveTest {
  @TempDir private Path directory;

  @Test
  void a_whole_application_keeps_its_bytes_and_projections_see_each_event_once() throws Exception {
    run(/* hasPioneers= */ false);
  }

  @Test
  void types_that_move_at_different_times_do_so_too() throws Exception {
    run(/* hasPioneers= */ true);
  }

  private void run(boolean hasPioneers) throws Exception {
    long first = Long.getLong("seed", 1);
    try (PostgresServer postgres = Boolean.getBoolean("postgres") ? new PostgresServer() : null) {
      for (int run = 0; run < Integer.getInteger("seeds", 1); run++) {
        long seed = first + run;
        System.out.println("SeededMoveTest: -Dseed=" + seed);
        try (BothStores both =
            new BothStores(Optional.ofNullable(postgres), directory.resolve("run-" + run))) {
          new SeededMove(both, seed, hasPioneers).run();
        } catch (AssertionError | RuntimeException failure) {
          throw new AssertionError("with -Dseed=" + seed + ": " + failure, failure);
        }
      }
    }
  }
}
