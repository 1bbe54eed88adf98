package io.troupe.persistence.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.database.CheckedValue;
import io.troupe.persistence.database.Database;
import io.troupe.persistence.database.Puts;
import io.troupe.persistence.engine.JavaLeveldb;
import io.troupe.persistence.engine.Leveldb;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Full batches go to the commit log of a LevelDB that is as slow as a very large one. */
@Tag("soak")
class SlowDatabaseTest {
  private static final int MIB = 1 << 20;

  /** More than the young files and all that may wait to be moved. */
  private static final int FILES = 19;

  @TempDir Path directory;
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile Duration delay = Duration.ZERO;

  @Test
  void the_log_slows_down_and_does_not_wait_for_a_whole_file() throws IOException {
    Duration longest = longestAppend(FILES * 12, 12, Duration.ofMillis(500));

    assertThat(longest).isLessThan(Duration.ofSeconds(3));
  }

  @Test
  void the_journal_does_not_fail_if_a_file_takes_minutes_while_writes_complete()
      throws IOException {
    Duration longest = longestAppend((FILES - 2) * 3 + 1, 3, Duration.ofSeconds(28));

    assertThat(longest).isGreaterThan(Duration.ofMinutes(1));
  }

  private Duration longestAppend(int batches, int batchesInFile, Duration forWrite)
      throws IOException {
    int buffer = JournalSettings.YOUNG_FILES * batchesInFile * MIB;
    JournalSettings settings =
        new JournalSettings(directory, false, true, false, MIB, buffer, 1_000, buffer);
    StoreDirectory.open(settings).close();
    Path highWater = directory.resolve(HighWater.FILE);
    Path files = directory.resolve(StoreDirectory.DATABASE);
    FoundLog found =
        FoundLog.check(directory.resolve(CommitLog.DIRECTORY), HighWater.read(highWater));
    long longestNanos = 0;
    try (Database database =
            new Database(files, () -> delayed(JavaLeveldb.open(files, buffer, true)));
        CommitLog log =
            CommitLog.open(found, database, highWater, RangeDeletions.IGNORED, settings)) {
      delay = forWrite;
      try {
        for (int number = 0; number < batches; number++) {
          byte[] key = {9, (byte) number};
          Puts batch =
              new Puts().put(key, CheckedValue.seal(key, CheckedValue.head(0, 0), new byte[MIB]));
          long began = System.nanoTime();
          log.append(List.of(batch), batch.size(), batch.logBytes());
          longestNanos = Math.max(longestNanos, System.nanoTime() - began);
        }
      } finally {
        ended.countDown();
      }
    }
    return Duration.ofNanos(longestNanos);
  }

  private Leveldb delayed(Leveldb engine) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals("write")) {
            var _ = ended.await(delay.toNanos(), TimeUnit.NANOSECONDS);
          }
          return method.invoke(engine, arguments);
        };
    return (Leveldb)
        Proxy.newProxyInstance(
            Leveldb.class.getClassLoader(), new Class<?>[] {Leveldb.class}, handler);
  }
}
