package io.troupe.persistence.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.troupe.persistence.engine.Leveldb;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each round loads the native library anew, by a class loader. A failure is a crash of the JVM. */
@Tag("soak")
class NativeCallTest {
  private static final int ROUNDS = 1_000;
  private static final int THREADS = 4;

  @Test
  void threads_may_make_their_first_calls_at_once(@TempDir Path directory) throws Exception {
    assumeTrue(NativeLibrary.load(directory.resolve("db")));
    List<URL> classPath = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      classPath.add(Path.of(entry).toUri().toURL());
    }

    for (int round = 0; round < ROUNDS; round++) {
      try (URLClassLoader loader =
          new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
        Class<?> type = loader.loadClass(Round.class.getName());
        Callable<?> calls = (Callable<?>) type.getConstructor(Path.class).newInstance(directory);

        assertThat(calls.call()).isEqualTo(Collections.nCopies(THREADS, true));
      }
    }
  }

  /** Returns, for each thread, whether it has read what it wrote. */
  public static final class Round implements Callable<List<Boolean>> {
    private final AtomicInteger arrivals = new AtomicInteger();
    private final Path directory;

    public Round(Path directory) {
      this.directory = directory;
    }

    @Override
    public List<Boolean> call() throws Exception {
      Class.forName("org.fusesource.leveldbjni.JniDBFactory");
      ExecutorService threads = Executors.newFixedThreadPool(THREADS);
      try {
        List<Callable<Boolean>> tasks = Collections.nCopies(THREADS, this::use);
        List<Boolean> results = new ArrayList<>();
        for (Future<Boolean> result : threads.invokeAll(tasks, 1, TimeUnit.MINUTES)) {
          results.add(result.get());
        }
        return results;
      } finally {
        threads.shutdownNow();
      }
    }

    private boolean use() throws IOException {
      Path own = Files.createTempDirectory(directory, "db");
      byte[] key = {1};
      meet(1);
      try (Leveldb database = NativeLeveldb.open(own, DatabaseOptions.of(true, 1 << 20))) {
        meet(2);
        database.write(batch -> batch.put(key, key));
        meet(3);
        return database.get(key) != null;
      }
    }

    /** Spins, because threads that are woken do not go on at the same moment. */
    private void meet(int meeting) {
      arrivals.incrementAndGet();
      while (arrivals.get() < meeting * THREADS && !Thread.currentThread().isInterrupted()) {
        Thread.yield();
      }
    }
  }
}
