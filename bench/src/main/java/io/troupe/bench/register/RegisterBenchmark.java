package io.troupe.bench.register;

import io.troupe.bench.driver.Cell;
import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.driver.CommitSizes;
import io.troupe.bench.driver.Comparison;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.register.CounterLoad.Keys;
import io.troupe.bench.register.CounterLoad.Kind;
import io.troupe.bench.troupe.GroupCounters;
import io.troupe.bench.troupe.RegisterCounters;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures replicated registers beside a group of Raft that does the same. */
@Command(
    name = "register",
    description = {
      "Counters on three nodes in one JVM on loopback, every change synced: replicated registers",
      "(in one round trip, as by default, and in two), and one group of Raft that counts under",
      "keys. Afterwards all nodes are started again on their disks, and every counter must be what",
      "was acknowledged."
    })
public final class RegisterBenchmark extends Comparison {

  private static final String BASELINE = "group";
  private static final List<String> NAMES = List.of("register", "two-round-trips", BASELINE);

  /** Clients of the warm-up, whatever is measured after it. */
  private static final int WARM_UP_CLIENTS = 128;

  @Option(names = "--contestants", split = ",", description = "Who takes part.")
  private List<String> contestants = NAMES;

  @Option(
      names = "--kinds",
      split = ",",
      description = "What clients do: ${COMPLETION-CANDIDATES}.")
  private List<Kind> kinds = List.of(Kind.CHANGE, Kind.READ);

  @Option(
      names = "--keys",
      split = ",",
      description = {
        "own: a key for each client, all clients at one node (the group's leader);",
        "spread: a key for each, at all nodes; hot: one key, at one node; duel: one key, at all."
      })
  private List<Keys> keys = List.of(Keys.OWN, Keys.HOT, Keys.DUEL);

  @Option(names = "--clients", split = ",", description = "Each has one request under way.")
  private List<Integer> clients = List.of(1, 16, 128);

  @Option(names = "--bytes", description = "Size of values and commands, a multiple of 8.")
  private int bytes = 128;

  public RegisterBenchmark() {
    super(5, 8, 1);
  }

  @Override
  protected void checkOptions() {
    requireAmong(NAMES, "--contestants", contestants);
    requireAtLeast(1, "--clients", clients);
    requireValueSizes("--bytes", List.of(bytes));
  }

  @Override
  protected Plan plan() {
    List<Cell> cells = new ArrayList<>();
    for (Kind kind : kinds) {
      for (Keys which : keys) {
        for (int count : clients) {
          cells.add(
              Cell.of(
                  List.of(kind, which, count),
                  (name, data) -> measure(name, data, kind, which, count)));
        }
      }
    }
    return new Plan(
        "Three nodes in one JVM over loopback, values of "
            + bytes
            + " B; every counter was read back at every node after a restart of all.",
        contestants,
        List.of("", "keys", "clients"),
        cells,
        List.of(
            Figure.RATE,
            Figure.P50_MILLIS,
            Figure.P99_MILLIS,
            Figure.CPU_MICROS,
            Figure.BATCH,
            Figure.TROUBLED,
            Figure.OTHERS_PERCENT),
        List.of(new Ratio(Figure.RATE, BASELINE)));
  }

  private MeasuredRun measure(String name, Path directory, Kind kind, Keys which, int count) {
    ClusterSpec cluster = ClusterSpec.onFreePorts(directory);
    CounterLoad load;
    MeasuredRun run;
    try (CommitSizes commits = new CommitSizes()) {
      warmUp(directory, throwaway -> warmUp(name, throwaway, kind));
      try (ReplicatedCounters counters = start(name, cluster)) {
        load = new CounterLoad(counters, which, count);
        run = commits.measure(load.start(kind), warmupSeconds / 2, seconds, counters.settings());
        load.reasons().forEach(why -> System.err.println("a request did not succeed: " + why));
      }
    }
    try (ReplicatedCounters reopened = start(name, cluster)) {
      return run.with(Figure.VERIFIED, load.verify(reopened))
          .with(Figure.TROUBLED, load.troubled());
    }
  }

  private void warmUp(String name, Path directory, Kind kind) {
    try (ReplicatedCounters counters = start(name, ClusterSpec.onFreePorts(directory))) {
      ClosedLoop loop = new CounterLoad(counters, Keys.OWN, WARM_UP_CLIENTS).start(kind);
      loop.measure(warmupSeconds);
      loop.stop();
    }
  }

  private ReplicatedCounters start(String name, ClusterSpec cluster) {
    return switch (name) {
      case "register" -> RegisterCounters.sticky(cluster, bytes);
      case BASELINE -> GroupCounters.start(cluster, bytes);
      default -> RegisterCounters.inTwoRoundTrips(cluster, bytes);
    };
  }
}
