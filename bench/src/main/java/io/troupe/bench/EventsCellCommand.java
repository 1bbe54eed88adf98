package io.troupe.bench;

import io.troupe.bench.entity.StoredEvents;
import io.troupe.bench.journal.Meter;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes one run with entities that store events. {@link EventsBenchmark} forks it. */
@Command(name = "events-cell", hidden = true, description = "One run; started by 'events'.")
final class EventsCellCommand implements Callable<Integer> {
  @Option(names = "--store", required = true)
  private String name = "";

  @Option(names = "--entities", required = true)
  private int entities;

  @Mixin private CellRun run = new CellRun();

  @Override
  public Integer call() throws InterruptedException, IOException {
    return run.run(name, this::measure);
  }

  private MeasuredRun measure() throws InterruptedException {
    try (StoredEvents store = new StoredEvents(name, run.measuredDirectory())) {
      store.counts(entities); // the cluster has formed, and has placed its shards
      Meter warmUp = new Meter(entities);
      Meter measured = new Meter(entities);
      run.warmUp(() -> begin(store, warmUp));
      MeasuredRun result = run.measure(() -> begin(store, measured), Map.of());
      long[] counts = store.counts(entities);
      long[] acknowledged =
          IntStream.range(0, entities)
              .mapToLong(i -> warmUp.acknowledged()[i] + measured.acknowledged()[i])
              .toArray();
      int wrong =
          IntStream.range(0, entities)
              .filter(i -> counts[i] < acknowledged[i])
              .findFirst()
              .orElse(-1);
      if (wrong >= 0) {
        throw new IllegalStateException(
            "entity %d was told of %d events, but has %d"
                .formatted(wrong, acknowledged[wrong], counts[wrong]));
      }
      return result.with(Figure.VERIFIED, Arrays.stream(counts).sum());
    }
  }

  private Meter begin(StoredEvents store, Meter meter) {
    store.write(entities, meter);
    return meter;
  }
}
