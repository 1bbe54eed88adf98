package io.troupe.bench.journal;

import io.troupe.bench.driver.Cell;
import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.CommitSizes;
import io.troupe.bench.driver.Comparison;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.ResourceUse;
import io.troupe.bench.journal.JournalContestant.Store;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the journal beside Pekko's own LevelDB plugin and LevelDB itself. */
@Command(
    name = "journal",
    description = {
      "Persistent actors on the LevelDB journal (with native LevelDB and with its Java port) and"
          + " on",
      "the LevelDB plugin that comes with Pekko, every event synced; and native LevelDB alone,",
      "which writes batches of an event of each actor. Then replays. What was acknowledged is read",
      "back from the reopened files, and compared."
    })
public final class JournalBenchmark extends Comparison {

  /** The load of the warm-up, whatever is measured after it: one writer would never compile. */
  private static final int WARM_UP_WRITERS = 128;

  private static final int WARM_UP_BYTES = 128;
  private static final int REPLAYED_BYTES = 128;

  /** The kinds of load: writers write, or all that was written is read again and again. */
  enum Kind {
    WRITE,
    REPLAY
  }

  @Option(names = "--contestants", split = ",", description = "Who takes part.")
  private List<String> contestants = Contestants.usual();

  @Option(names = "--bytes", split = ",", description = "Event sizes, multiples of 8.")
  private List<Integer> sizes = List.of(16, 128, 4096);

  @Option(
      names = "--actors",
      split = ",",
      description = "Persistent actors, one write of each under way.")
  private List<Integer> actors = List.of(1, 16, 128, 1024);

  @Option(names = "--at-once", split = ",", description = "Events of one atomic write of an actor.")
  private List<Integer> atOnce = List.of(1);

  @Option(names = "--replay-events", description = "Events of 128 B that are replayed.")
  private int replayEvents = 320_000;

  @Option(
      names = "--only",
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description = "One part of it: write or replay.")
  private Optional<Kind> only = Optional.empty();

  @Option(names = "--quick", description = "One round of 128 B with 1 and 128 actors, 3 s each.")
  private boolean quick;

  public JournalBenchmark() {
    super(5, 5, 3);
  }

  @Override
  protected void checkOptions() {
    if (quick) {
      sizes = List.of(128);
      actors = List.of(1, 128);
      seconds = 3;
      warmupSeconds = 3;
      rounds = 1;
    }
    requireAmong(Contestants.names(), "--contestants", contestants);
    requireValueSizes("--bytes", sizes);
    requireAtLeast(1, "--actors", actors);
    requireAtLeast(1, "--at-once", atOnce);
    requireAtLeast(16, "--replay-events", List.of(replayEvents));
  }

  @Override
  protected Plan plan() {
    List<Cell> cells = new ArrayList<>();
    if (only.orElse(Kind.WRITE) == Kind.WRITE) {
      for (int bytes : sizes) {
        for (int writers : actors) {
          for (int events : atOnce) {
            cells.add(
                Cell.of(
                    List.of(Kind.WRITE, bytes, writers, events),
                    (name, data) -> write(Contestants.named(name), data, bytes, writers, events)));
          }
        }
      }
    }
    if (only.orElse(Kind.REPLAY) == Kind.REPLAY) {
      for (int writers : List.of(1, 16)) {
        cells.add(
            Cell.of(
                List.of(Kind.REPLAY, REPLAYED_BYTES, writers, 1),
                (name, data) -> replay(Contestants.named(name), data, writers)));
      }
    }
    return new Plan(
        "Every acknowledged event was read back from the reopened files and compared.",
        contestants,
        List.of("", "bytes", "actors", "at once"),
        cells,
        List.of(
            Figure.RATE,
            Figure.P50_MILLIS,
            Figure.P99_MILLIS,
            Figure.CPU_MICROS,
            Figure.BATCH,
            Figure.OTHERS_PERCENT),
        List.of(
            new Ratio(Figure.RATE, Contestants.BASELINE),
            new Ratio(Figure.RATE, Contestants.LIMIT)));
  }

  private MeasuredRun write(
      JournalContestant contestant, Path directory, int bytes, int writers, int events) {
    ClosedLoop loop = new ClosedLoop(writers);
    MeasuredRun run;
    try (CommitSizes commits = new CommitSizes()) {
      warmUp(directory, throwaway -> warmUp(contestant, throwaway));
      try (Store store = contestant.open(directory)) {
        store.write(writers, events, bytes, loop);
        run = commits.measure(loop, warmupSeconds / 2, seconds, contestant.settings());
      }
    }
    long verified =
        contestant.isDurable() ? readBack(contestant, directory, bytes, loop.acknowledged()) : 0;
    return run.with(Figure.VERIFIED, verified);
  }

  private void warmUp(JournalContestant contestant, Path directory) {
    try (Store store = contestant.open(directory)) {
      ClosedLoop loop = new ClosedLoop(WARM_UP_WRITERS);
      store.write(WARM_UP_WRITERS, 1, WARM_UP_BYTES, loop);
      loop.measure(warmupSeconds);
      loop.stop();
    }
  }

  /** Opens the store again, and returns the number of its events if those are the acknowledged. */
  private static long readBack(
      JournalContestant contestant, Path directory, int bytes, long[] acknowledged) {
    try (Store store = contestant.open(directory)) {
      long[] read = store.readAll(acknowledged.length, bytes);
      int lost = Arrays.mismatch(read, acknowledged);
      if (lost >= 0) {
        throw new IllegalStateException(
            "writer %d was told of %d events, but has %d"
                .formatted(lost, acknowledged[lost], read[lost]));
      }
      return Arrays.stream(read).sum();
    }
  }

  private MeasuredRun replay(JournalContestant contestant, Path directory, int writers) {
    int each = replayEvents / writers;
    if (contestant.isDurable()) {
      try (Store store = contestant.open(directory)) {
        store.fill(writers, each, REPLAYED_BYTES);
      }
    }
    try (Store store = contestant.open(directory)) {
      if (!contestant.isDurable()) {
        store.fill(writers, each, REPLAYED_BYTES);
      }
      replayFor(store, writers, each, warmupSeconds);
      ResourceUse before = ResourceUse.now();
      Histogram times = replayFor(store, writers, each, seconds);
      ResourceUse used = ResourceUse.now().minus(before);
      long events = times.getTotalCount() * each * writers;
      return MeasuredRun.of(events, times, used, contestant.settings())
          .with(Figure.VERIFIED, events);
    }
  }

  /** Returns how long each replay of everything took. */
  private static Histogram replayFor(Store store, int writers, int each, double forSeconds) {
    Histogram times = new Histogram(TimeUnit.HOURS.toNanos(1), 3);
    long begin = System.nanoTime();
    do {
      long start = System.nanoTime();
      long[] read = store.readAll(writers, REPLAYED_BYTES);
      times.recordValue(System.nanoTime() - start);
      if (Arrays.stream(read).anyMatch(count -> count != each)) {
        throw new IllegalStateException("not all " + each + " events of each writer were read");
      }
    } while (System.nanoTime() - begin < forSeconds * 1e9);
    return times;
  }
}
