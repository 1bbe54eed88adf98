package io.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each engine against a sorted map. {@code -Dseed=N} repeats the operations of a run. */
class EngineModelTest {
  private static final long SEED = Long.getLong("seed", 1);
  private static final int SOAK_OPERATIONS = Integer.getInteger("tests.operations", 3_000_000);
  private static final int OPERATIONS_PER_DATABASE = 100_000;

  @TempDir Path directory;

  @ParameterizedTest
  @EnumSource
  void an_engine_returns_what_was_last_written(Engine engine) throws IOException {
    for (int database = 0; database < 2; database++) {
      try (ModelRun run = new ModelRun(directory, SEED + database, 20_000, () -> engine)) {
        run.operate(4_000);
      }
    }
  }

  @Test
  void each_engine_goes_on_with_what_the_other_has_written() throws IOException {
    AtomicInteger openings = new AtomicInteger();
    Supplier<Engine> inTurns = () -> Engine.values()[openings.getAndIncrement() % 2];
    try (ModelRun run = new ModelRun(directory, SEED, 1_000, inTurns)) {
      for (int turn = 0; turn < 6; turn++) {
        run.operate(500);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("soak")
  void an_engine_returns_what_was_last_written_in_millions_of_operations(Engine engine)
      throws IOException {
    for (int done = 0; done < SOAK_OPERATIONS; done += OPERATIONS_PER_DATABASE) {
      int keys = 200 << (done / OPERATIONS_PER_DATABASE % 9);
      try (ModelRun run = new ModelRun(directory, SEED + done, keys, () -> engine)) {
        run.operate(OPERATIONS_PER_DATABASE);
      }
      System.out.printf("%s: %,d operations%n", engine, done + OPERATIONS_PER_DATABASE);
    }
  }

  @Test
  void an_unknown_engine_in_the_environment_is_refused() {
    assertThat(Engine.isJavaDemanded("java")).isTrue();
    assertThat(Engine.isJavaDemanded("native")).isFalse();
    assertThatThrownBy(() -> Engine.isJavaDemanded("jaba"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("TROUPE_LEVELDB is \"jaba\": set it to java or native");
  }
}
