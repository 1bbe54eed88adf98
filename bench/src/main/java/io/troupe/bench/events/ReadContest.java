package io.troupe.bench.events;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.ProcessUse;
import io.troupe.bench.driver.Release;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.bench.events.ReadsMain.Step;
import io.troupe.testkit.multijvm.FreePorts;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Compares the CPU of replays and of the build of a view, on one node, with that of an ordered scan
 * of the same events in PostgreSQL. Needs Linux.
 */
public final class ReadContest {
  private static final List<Step> READS = List.of(Step.SLICES, Step.TAGS, Step.VIEW);
  private static final List<String> FLAGS =
      List.of(
          "-XX:-UseDynamicNumberOfCompilerThreads", "--add-opens=java.base/java.nio=ALL-UNNAMED");

  private final ForkedJvm.Options forks;
  private final History.Shape shape;
  private final Map<String, ForkedJvm> nodes = new LinkedHashMap<>();
  private final List<MeasuredRun> scans = new ArrayList<>();
  private final Map<String, List<MeasuredRun>> reads = new LinkedHashMap<>();

  /**
   * @param eventsInWrite so many of an entity's ten events are neighbours in the order of offsets
   */
  public ReadContest(ForkedJvm.Options forks, double gigabytes, int eventsInWrite) {
    this.forks = forks;
    this.shape = History.Shape.of(gigabytes, eventsInWrite);
  }

  /**
   * Fills all stores, and lets them take turns. A further, first round warms the JVMs up.
   *
   * @param builds see {@link Release#classPath}
   */
  public Table run(List<String> engines, List<String> builds, int rounds)
      throws RunFailed, IOException {
    forks.scratch().toFile().setExecutable(true, false); // for PostgreSQL's user
    try (Postgres database = new Postgres(forks.scratch(), /* standbyCount= */ 0)) {
      PostgresHistory.fill(database, shape);
      for (String engine : engines) {
        for (String build : builds) {
          start(engine, build).ask(Step.FILL.name());
        }
      }
      for (int round = 0; round <= rounds; round++) {
        if (round == 1) {
          scans.clear();
          reads.clear();
        }
        scans.add(scan(database));
        for (Map.Entry<String, ForkedJvm> node : nodes.entrySet()) {
          read(node.getKey(), node.getValue());
        }
      }
      return table();
    } finally {
      for (ForkedJvm node : nodes.values()) {
        node.close();
      }
    }
  }

  private ForkedJvm start(String engine, String build) throws RunFailed, IOException {
    String name = engine + "-" + Release.title(build);
    List<String> flags = new ArrayList<>(FLAGS);
    flags.add("-Dtroupe.sharding.state.engine=" + engine);
    List<String> arguments =
        Stream.of(
                forks.scratch().resolve(name + "-store"),
                FreePorts.take(1).get(0),
                shape.entities(),
                shape.eventsInWrite())
            .map(String::valueOf)
            .toList();
    ForkedJvm node =
        new ForkedJvm(forks, name, flags, Release.classPath(build), ReadsMain.class, arguments);
    nodes.put(name, node);
    return node;
  }

  private void read(String name, ForkedJvm node) throws RunFailed, IOException {
    node.ask(Step.RESTART.name());
    for (Step step : READS) {
      double before = cpuSeconds(node.pid());
      node.ask(step.name());
      String title = name + ": " + step.name().toLowerCase(Locale.ROOT);
      reads
          .computeIfAbsent(title, first -> new ArrayList<>())
          .add(turn(title, cpuSeconds(node.pid()) - before));
    }
  }

  /** Counts the server's process of the connection, and this JVM. */
  private MeasuredRun scan(Postgres database) throws RunFailed, IOException {
    try (Connection connection = DriverManager.getConnection(database.url());
        Statement statement = connection.createStatement();
        ResultSet process = statement.executeQuery("select pg_backend_pid()")) {
      process.next();
      long server = process.getLong(1);
      long own = ProcessHandle.current().pid();
      double before = cpuSeconds(server) + cpuSeconds(own);
      long found = PostgresHistory.scan(connection);
      if (found != shape.events()) {
        throw new RunFailed("PostgreSQL has " + found + " events of " + shape.events());
      }
      return turn("postgresql", cpuSeconds(server) + cpuSeconds(own) - before);
    } catch (SQLException e) {
      throw new IOException("PostgreSQL cannot be read", e);
    }
  }

  private static double cpuSeconds(long pid) throws IOException {
    return ProcessUse.of(pid).cpuSeconds();
  }

  private MeasuredRun turn(String title, double cpuSeconds) {
    System.err.printf("%s: %.2f s of CPU%n", title, cpuSeconds);
    return new MeasuredRun(Map.of(Figure.CPU_MICROS, cpuSeconds * 1e6 / shape.events()), "");
  }

  private Table table() {
    Table table =
        new Table()
            .text("read")
            .column("µs of CPU for an event", "%.1f")
            .column("against the scan");
    table.row("postgresql: scan", Sample.of(scans, Figure.CPU_MICROS).median(), "1");
    reads.forEach((title, turns) ->
        table.row(
            title,
            Sample.of(turns, Figure.CPU_MICROS).median(),
            Sample.ofRatios(turns, scans, Figure.CPU_MICROS).medianAndRange()));
    return table;
  }
}
