package io.troupe.persistence.leveldb;

import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.persistence.contract.JournalDriver;
import io.troupe.persistence.contract.Streams;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.PersistenceQuery;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes a JVM of its own, as other tests share this one's pool. */
@Tag("soak")
class CommonPoolTest {
  @Test
  void queries_work_while_the_application_blocks_the_common_pool(@TempDir Path directory)
      throws IOException, InterruptedException {
    Path output = directory.resolve("output");
    Process application =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Application.class.getName(),
                directory.toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(application.waitFor(3, TimeUnit.MINUTES)).isTrue();
      assertThat(application.exitValue()).as(Files.readString(output)).isZero();
    } finally {
      application.destroyForcibly();
    }
  }

  static final class Application {
    private Application() {}

    public static void main(String[] arguments) throws InterruptedException {
      CountDownLatch blocked = new CountDownLatch(ForkJoinPool.getCommonPoolParallelism());
      for (int i = 0; i < ForkJoinPool.getCommonPoolParallelism(); i++) {
        ForkJoinPool.commonPool()
            .execute(() -> {
              blocked.countDown();
              new Semaphore(0).acquireUninterruptibly();
            });
      }
      blocked.await();
      try (JournalDriver journal =
          new JournalDriver(Plugins.config(Path.of(arguments[0]), /* useNative= */ false))) {
        LeveldbReadJournal query =
            PersistenceQuery.get(journal.system())
                .getReadJournalFor(LeveldbReadJournal.class, LeveldbReadJournal.IDENTIFIER);
        Streams.Live<EventEnvelope> live =
            new Streams.Live<>(query.eventsByPersistenceId("a", 1, 9), journal.system());

        journal.writeTagged("a", 1);

        assertThat(Streams.payloads(live.take(1))).containsExactly("a-1");
        assertThat(Streams.all(query.currentPersistenceIds(), journal.system()))
            .containsExactly("a");
      }
    }
  }
}
