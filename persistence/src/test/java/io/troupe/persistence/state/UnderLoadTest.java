package io.troupe.persistence.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.persistence.database.StateDatabase.Changes;
import io.troupe.persistence.database.StateOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
@Timeout(300)
class UnderLoadTest {
  private static final int ROUNDS = Integer.getInteger("tests.rounds", 5);

  @TempDir Path directory;

  /** A call on a closed native handle would end this JVM. */
  @Test
  void closing_ends_all_kinds_of_calls_that_are_under_way() throws Exception {
    for (int round = 0; round < ROUNDS; round++) {
      StateDatabase database = Steps.open(directory, Steps.BUFFER_BYTES);
      StateDatabase.Frozen old = database.freeze();
      List<Executable> calls =
          List.of(
              () -> Steps.write(database, 500),
              () -> database.scan(Steps.PREFIX, (key, value) -> true),
              () -> database.seekEach(Steps.PREFIX, (key, _) -> Optional.of(Arrays.copyOf(key, 9))),
              () -> database.isDurable(database.mark()),
              () -> database.approximateBytes(Steps.PREFIX, Steps.key(-1)),
              database::verifyNext,
              () ->
                  database.scrub(List.of(Steps.PREFIX, Steps.EVENTS)).toCompletableFuture().join(),
              () -> {
                try (StateDatabase.Frozen frozen = database.freeze()) {
                  frozen.scan(Steps.PREFIX, (key, value) -> true);
                }
              });
      old.close();
      assertThatThrownBy(() -> old.scan(Steps.PREFIX, (key, value) -> true))
          .isInstanceOf(IllegalStateException.class);
      CountDownLatch running = new CountDownLatch(calls.size());
      List<CompletableFuture<Throwable>> ends =
          calls.stream().map(call -> repeat(call, running)).toList();
      running.await();

      database.close();
      database.close();

      for (CompletableFuture<Throwable> end : ends) {
        assertThat(end.get()).isInstanceOf(JournalException.Unavailable.class);
      }
      assertThat(database.compactionDebtBytes()).isZero();
    }
    try (StateDatabase database = Steps.open(directory, Steps.BUFFER_BYTES)) {
      Steps.assertWhole(database);
    }
  }

  @Test
  void files_that_are_being_merged_are_never_called_damaged() throws Exception {
    CompletableFuture<Throwable> writer;
    try (StateDatabase database = Steps.open(directory, Steps.BUFFER_BYTES)) {
      writer = repeat(() -> Steps.write(database, 50), new CountDownLatch(1));
      while (Steps.applied(database) < 4_000 * ROUNDS) {
        assertThat(writer).isNotDone();
        try {
          assertThat(StateDirectory.verify(directory, Steps.PREFIX)).isTrue();
        } catch (IOException busy) {
          assertThat(busy).hasMessageContaining("keeps merging");
        }
      }
    }
    assertThat(writer.get()).isInstanceOf(JournalException.Unavailable.class);
  }

  @Test
  void buffers_indexes_and_blocks_share_one_bound_whatever_is_frozen() throws IOException {
    long bound = 32 << 20;

    Handle handle = Handle.open(directory, new StateOptions(1 << 30, bound), Handle.Mode.CREATE);
    try (StateDatabase database = new RocksdbStateDatabase(handle, () -> {})) {
      for (int number = 1; number <= 25_000; number++) {
        database.write(
            new Changes()
                .put(Steps.key(number), new byte[2_000])
                .put(Steps.event(number), new byte[2_000]));
        if (number % 5_000 == 0) {
          database.freeze().scan(Steps.PREFIX, (key, value) -> true);
          assertThat(
                  bytes(handle, "block-cache-usage") + bytes(handle, "estimate-table-readers-mem"))
              .isLessThan(bound);
          long buffers =
              handle.call(db -> db.getAggregatedLongProperty("rocksdb.size-all-mem-tables"));
          assertThat(buffers).isLessThan(bound);
        }
      }
      new Writes(handle).flush();
      database.write(new Changes().put(Steps.key(0), new byte[4 << 20]));
      assertThat(bytes(handle, "block-cache-pinned-usage"))
          .as("the cache counts the write buffer")
          .isGreaterThan(4 << 20);
    }
  }

  private static long bytes(Handle handle, String property) {
    return handle.call(db -> db.getLongProperty("rocksdb." + property));
  }

  /**
   * Repeats a call on a new thread, and returns its first failure. Counts down after the first
   * call.
   */
  private static CompletableFuture<Throwable> repeat(Executable call, CountDownLatch running) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            try {
              call.execute();
            } finally {
              running.countDown();
            }
            while (true) {
              call.execute();
              Thread.yield();
            }
          } catch (Throwable failure) {
            return failure instanceof CompletionException ? failure.getCause() : failure;
          }
        },
        task -> new Thread(task).start());
  }
}
