package io.troupe.bench.events;

import io.troupe.bench.driver.Benchmark;
import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the move from PostgreSQL to Troupe: the first copy, and the last one. */
@Command(
    name = "move",
    description = {
      "Fills PostgreSQL with events that have one tag, and copies them into nodes that share a"
          + " JVM.",
      "Then adds some events, and repeats the copy. Needs: apt-get install postgresql."
    })
public final class MoveBenchmark extends Benchmark {
  @Option(names = "--entities", split = ",", description = "One run for each number.")
  private List<Integer> entities = List.of(10_000, 100_000);

  @Option(names = "--events-each", description = "Events of each entity before the first copy.")
  private int eventsEach = 10;

  @Option(names = "--new-events", description = "Events before a last round, one for an entity.")
  private int newEvents = 1_000;

  @Option(names = "--last-rounds", description = "How often new events are added and copied.")
  private int lastRounds = 3;

  @Option(names = "--nodes", description = "Nodes of Troupe, each with a replica of all shards.")
  private int nodes = 3;

  @Option(names = "--jvm", split = " ", description = "Flags of the nodes' JVM, in one argument.")
  private List<String> jvmFlags = List.of("-Xmx512m");

  @Option(
      names = "--jfr",
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description = "Record each run's JVM into this directory.")
  private Optional<Path> recordings = Optional.empty();

  @Override
  protected boolean run() throws IOException {
    requireAtLeast(1, "--events-each", List.of(eventsEach));
    requireAtLeast(1, "--new-events", List.of(newEvents));
    requireAtLeast(newEvents, "--entities", entities);
    require(nodes == 1 || nodes == 3, "--nodes", nodes, "must be 1 or 3");
    Path scratch = scratch();
    // PostgreSQL may run as another user.
    Files.setPosixFilePermissions(scratch, PosixFilePermissions.fromString("rwx--x--x"));
    if (recordings.isPresent()) {
      Files.createDirectories(recordings.get());
    }
    Table table =
        new Table()
            .column("entities", "%,d")
            .text("round")
            .column("events", "%,d")
            .column("s", "%.2f")
            .column("events/s", "%,.0f")
            .column("% CPU of others", "%.0f")
            .text("seconds by step");
    try {
      for (int count : entities) {
        measure(Files.createTempDirectory(scratch, "run-"), count, table);
      }
      return true;
    } catch (RunFailed e) {
      System.err.println("\n" + e.getMessage());
      return false;
    }
  }

  private void measure(Path directory, int count, Table table) throws IOException, RunFailed {
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx--x--x"));
    try (Postgres database = new Postgres(directory, /* standbyCount= */ 0)) {
      OldJournal journal = OldJournal.filled(database, count, eventsEach);
      try (ForkedJvm jvm =
          new ForkedJvm(
              new ForkedJvm.Options(jvmFlags, directory, recordings),
              "move-" + count,
              List.of("--add-opens=java.base/java.nio=ALL-UNNAMED"),
              ForkedJvm.CLASS_PATH,
              MoveMain.class,
              List.of(database.url(), String.valueOf(nodes)))) {
        long events = (long) count * eventsEach;
        print(table, count, "first", events, jvm.ask(MoveMain.ALL + " " + events));
        for (int round = 0; round < lastRounds; round++) {
          journal.add(newEvents);
          events += newEvents;
          print(table, count, "last", newEvents, jvm.ask(MoveMain.ALL + " " + newEvents));
        }
        jvm.ask(MoveMain.READ_BACK + " " + events);
      }
    }
  }

  private static void print(Table table, int entities, String round, long events, MeasuredRun run) {
    double rate = run.get(Figure.RATE);
    table.print(
        entities,
        round,
        events,
        events / rate,
        rate,
        run.get(Figure.OTHERS_PERCENT),
        run.settings());
  }
}
