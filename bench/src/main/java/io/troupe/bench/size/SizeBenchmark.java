package io.troupe.bench.size;

import io.troupe.bench.driver.Benchmark;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.Page;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.events.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what takes longer as a store grows. Needs Linux. */
@Command(
    name = "size",
    description = {
      "Fills three JVMs with 512 MB of heap each, and PostgreSQL, with the same events. Compares a",
      "backup, a restore, a rebuild, reads, a replay, recoveries and writes. Needs Linux, and",
      "Debian's package postgresql."
    })
public final class SizeBenchmark extends Benchmark {

  /** The rule of {@link #canFill}, for messages. */
  public static final String SIZE_RULE = "must be from 0.02 to 1,000";

  @Option(names = "--gigabytes", description = "Of all events, snapshots and states.")
  private double gigabytes = 1;

  @Option(names = "--content", description = "One of: ${COMPLETION-CANDIDATES}.")
  private Dataset.Content content = Dataset.Content.JSON;

  @Option(names = "--rows", split = ",", description = "What is measured.")
  private List<Row> rows = List.of(Row.values());

  @Option(names = "--sides", split = ",", description = "The stores, in their order.")
  private List<Store> sides = List.of(Store.TROUPE, Store.POSTGRESQL);

  @Option(
      names = "--keep",
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description =
          "Keep the filled stores and their backups in this directory, or use those that it has.")
  private Optional<Path> kept = Optional.empty();

  @Option(names = "--rate", description = "The events/s of WRITES and SATURATED_BACKUP.")
  private int rate = 500;

  @Option(names = "--low-rate", description = "The events/s of BUSY_REBUILD and BUSY_BACKUP.")
  private int lowRate = 150;

  @Option(names = "--seconds", description = "Of the row writes.")
  private int seconds = 20;

  @Option(names = "--warmup", description = "Seconds for the callers; recoveries get a third.")
  private int warmupSeconds = 40;

  @Option(
      names = "--replayed",
      description = "The oldest events that the projection handles; half of the store at most.")
  private int replayed = 100_000;

  @Option(
      names = "--jvm",
      split = " ",
      description = "Further flags of the nodes' JVMs, in one argument.")
  private List<String> jvmFlags = List.of();

  @Option(
      names = "--jfr",
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description = "Record each node into this directory.")
  private Optional<Path> recordings = Optional.empty();

  /** Returns whether a store can have this size. */
  public static boolean canFill(double gigabytes) {
    return gigabytes >= 0.02 && gigabytes <= 1_000;
  }

  @Override
  protected void run(Path scratch, Page page) throws RunFailed, IOException {
    Dataset data = new Dataset(gigabytes, content);
    Plan plan =
        new Plan(
            data,
            Set.copyOf(rows),
            rate,
            lowRate,
            seconds,
            warmupSeconds,
            (int) Math.min(replayed, data.events() / 2),
            new ForkedJvm.Options(jvmFlags, scratch, recordings));
    String name = content.name().toLowerCase(Locale.ROOT) + "-" + gigabytes;
    Path stores = Files.createDirectories(kept.orElse(scratch).toAbsolutePath().resolve(name));
    page.note(
        String.format(
            Locale.ROOT,
            "The store has %s GB: %,d events of %,d entities, and %,d snapshots and as many durable"
                + " states.",
            gigabytes,
            data.events(),
            data.entities(),
            data.withStates().length));
    Report report = new Report(plan);
    try {
      for (Store store : sides) {
        Side side =
            store == Store.TROUPE
                ? new TroupeSide(plan, stores.resolve("troupe"), report)
                : new PostgresSide(plan, stores.resolve("postgresql"), report);
        side.measure();
      }
    } finally {
      report.addTo(page);
    }
    if (report.hasFailedAsksOfTroupe()) {
      throw new RunFailed("asks to Troupe have failed; the tables count them");
    }
  }

  @Override
  protected void checkOptions() {
    require(canFill(gigabytes), "--gigabytes", gigabytes, SIZE_RULE);
    require(
        Set.copyOf(sides).size() == sides.size(),
        "--sides",
        sides,
        "must be troupe, postgresql or both");
    requireAtLeast(4, "--rate", List.of(rate));
    requireAtLeast(1, "--low-rate", List.of(lowRate));
    requireAtLeast(1, "--seconds", List.of(seconds));
    requireAtLeast(0, "--warmup", List.of(warmupSeconds));
    requireAtLeast(100, "--replayed", List.of(replayed));
    kept.ifPresent(directory -> createWritableDirectory("--keep", directory));
    recordings.ifPresent(directory -> createWritableDirectory("--jfr", directory));
  }
}
