package io.troupe.bench;

import io.troupe.bench.troupe.TroupeGroup;
import io.troupe.protocols.raft.RaftSettings;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Measures what groups cost that do nothing, and how fast many are together. */
@Command(
    name = "groups",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    showDefaultValues = true,
    description = {
      "Many replicated groups on the same three nodes in one JVM: how long they take to start,"
          + " what",
      "they cost while nobody writes, how fast they are together, and how long a node takes to"
          + " stop."
    })
final class GroupsBenchmark implements Callable<Integer> {
  private static final List<Figure> FIGURES =
      List.of(
          Figure.START_SECONDS,
          Figure.IDLE_PERCENT,
          Figure.USED_MEBIBYTES,
          Figure.THREADS,
          Figure.RATE,
          Figure.P50_MILLIS,
          Figure.P99_MILLIS,
          Figure.CPU_MICROS,
          Figure.TROUBLED,
          Figure.LOADED_MEBIBYTES,
          Figure.STOP_SECONDS,
          Figure.NOT_HANDED_OVER,
          Figure.MOST_LED,
          Figure.COMPILING_PERCENT,
          Figure.OTHERS_PERCENT);

  @Option(
      names = "--systems",
      split = ",",
      description = "What to measure. If a rival fails, the others go on.")
  private List<String> systems = Systems.names();

  @Option(names = "--groups", split = ",", description = "How many.")
  private List<Integer> groups = List.of(1, 10, 100, 1000);

  @Option(names = "--outstanding", description = "Writes under way at a time, over all groups.")
  private int outstanding = 1024;

  @Option(names = "--value", description = "Bytes of each write, a multiple of 8.")
  private int valueBytes = 128;

  @Option(
      names = "--rest",
      description =
          "Seconds of rest before the idle groups are measured. The JVM compiles now and then for"
              + " about 300.")
  private int restSeconds = 15;

  @Option(
      names = "--idle",
      description =
          "Seconds in which the idle groups are measured. Troupe's leaders have one heartbeat a"
              + " minute.")
  private int idleSeconds = (int) RaftSettings.REST_INTERVAL.toSeconds();

  @Mixin private Session session = new Session(10, 30, 1);

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws IOException, InterruptedException {
    Systems.check(spec, systems);
    if (outstanding < 1 || groups.stream().anyMatch(count -> count < 1)) {
      throw Session.wrong(spec, "--groups, --outstanding", groups, "must be at least 1");
    } else if (valueBytes < 16 || valueBytes % 8 != 0) {
      throw Session.wrong(spec, "--value", valueBytes, "must be a multiple of 8, and at least 16");
    } else if (restSeconds < 0) {
      throw Session.wrong(spec, "--rest", restSeconds, "must not be negative");
    } else if (idleSeconds < 1) {
      throw Session.wrong(spec, "--idle", idleSeconds, "must be at least 1");
    }
    session.tolerateFailuresOf(name -> !name.equals(TroupeGroup.NAME));
    return session.run(
        spec,
        new Session.Plan<>(
            "Three nodes in one JVM over loopback; the groups were idle, then"
                + " written to, "
                + valueBytes
                + " B each. In the runs of the table no acknowledged write was missing.",
            groups.stream().map(count -> new GroupsCell(count, outstanding)).toList(),
            systems,
            turn ->
                List.of(
                    "groups-cell",
                    "--system=" + turn.name(),
                    "--idle=" + idleSeconds,
                    "--value=" + valueBytes,
                    "--rest=" + restSeconds,
                    "--groups=" + turn.cell().groups(),
                    "--outstanding=" + turn.cell().outstanding()),
            results ->
                results.table(
                    cell -> true,
                    GroupsCell.COLUMNS,
                    FIGURES,
                    List.of(new Results.Ratio(Figure.RATE, TroupeGroup.NAME)))));
  }
}
