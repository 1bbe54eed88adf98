package io.troupe.bench.events;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ProcessUse;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.events.SizeMain.Step;
import io.troupe.persistence.Directories;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A full backup of a store of {@link SizeBenchmark}, which is kept between runs. It serves each
 * engine and each number of nodes.
 */
final class KeptBackup {
  private final Path directory;

  /** Has the checksum of some entities. It is written last, so it also marks a whole backup. */
  private final Path sample;

  KeptBackup(Path directory) {
    this.directory = directory;
    this.sample = directory.resolve("sample");
  }

  boolean exists() {
    return Files.exists(sample);
  }

  double gigabytes() {
    return FillMain.gigabytesIn(directory.toFile());
  }

  private URI target() {
    return directory.resolve("target").toUri();
  }

  /** Replaces the backup by one of a running store without writers, and returns the report. */
  String take(SizedStore store) throws IOException, RunFailed {
    Files.deleteIfExists(sample);
    Directories.deleteAll(directory);
    Files.createDirectories(Path.of(target()));
    ProcessUse before = store.use();
    double took = store.ask(0, Step.BACK_UP, target()).get(Figure.SECONDS);
    ProcessUse use = store.use().minus(before);
    Files.writeString(sample, sampleOf(store, 0));
    return "a full backup of %.2f GB takes %.0f s: %s".formatted(gigabytes(), took, use.describe());
  }

  /**
   * Restores the backup into nodes that have just started. The CPU and the bytes count until the
   * nodes are at rest.
   */
  JobCost restore(SizedStore empty) throws IOException, RunFailed {
    empty.askAll(Step.PLACED);
    ProcessUse before = empty.use();
    long began = System.nanoTime();
    empty.ask(0, Step.RESTORE, target());
    empty.askAll(Step.WHOLE);
    double took = (System.nanoTime() - began) / 1e9;
    empty.settle();
    return new JobCost(took, empty.use().minus(before));
  }

  /** Fails unless the restored store has the events of the backup. */
  String check(SizedStore restored, int entities) throws IOException, RunFailed {
    int node = restored.nodes() - 1;
    if (!sampleOf(restored, node).equals(Files.readString(sample))) {
      throw new RunFailed("the restored entities differ from those of the backup");
    }
    long found = (long) restored.ask(node, Step.COUNT).get(Figure.VERIFIED);
    long filled = (long) entities * SizeMain.EVENTS_EACH;
    if (found != filled) {
      throw new RunFailed("the restored store has %,d of %,d events".formatted(found, filled));
    }
    return "the restored store has all %,d events of the fill, and %d random entities are equal"
        .formatted(found, StoredEvents.SAMPLED);
  }

  private static String sampleOf(SizedStore store, int node) throws IOException, RunFailed {
    return String.valueOf((long) store.ask(node, Step.SAMPLE).get(Figure.VERIFIED));
  }
}
