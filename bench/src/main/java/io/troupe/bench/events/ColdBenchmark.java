package io.troupe.bench.events;

import io.troupe.bench.driver.Figure;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.MeasuredRun;
import io.troupe.bench.driver.NodesBenchmark;
import io.troupe.bench.driver.Release;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.driver.Sample;
import io.troupe.bench.driver.Table;
import io.troupe.testkit.multijvm.Waiting;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Counts the failovers that a first burst causes in cold JVMs. */
@Command(
    name = "cold",
    description = {
      "Starts three JVMs in each round, and gives them a first burst: 64 callers, and 25 events of",
      "1 KB in a write. Counts the elections, and the wrong and missing answers.",
      "Prints the nodes' logs after a start with an election."
    })
public final class ColdBenchmark extends NodesBenchmark {

  private static final List<Figure> FIGURES =
      List.of(
          Figure.START_SECONDS,
          Figure.ELECTIONS,
          Figure.WRONG,
          Figure.MISSING,
          Figure.REFUSED,
          Figure.MAX_MILLIS,
          Figure.RATE,
          Figure.OTHERS_PERCENT);

  @Option(
      names = "--build",
      description = "troupe, the hash of a commit, or a directory of classes.")
  private String build = Release.PRESENT;

  public ColdBenchmark() {
    super(/* seconds= */ 10, /* warmupSeconds= */ 0, /* rounds= */ 30);
  }

  @Override
  protected void checkOptions() {
    require(
        build.equals(Release.PRESENT) || Release.isOtherBuild(build),
        "--build",
        build,
        "is not troupe, no commit's hash, and no path of a directory");
    requireAvailableCommit("--build", build);
  }

  @Override
  protected String describeRounds() {
    return "Each row is a new cluster. The rate counts writes.";
  }

  @Override
  protected String measure(ForkedJvm.Options forks) throws RunFailed, IOException {
    Table table = new Table().column("start");
    FIGURES.forEach(figure -> table.column(figure.title()));
    List<MeasuredRun> starts = new ArrayList<>();
    for (int round = 1; round <= rounds; round++) {
      MeasuredRun run = startAndBurst(forks);
      System.err.println("start " + round + ": " + run + " " + run.settings());
      starts.add(run);
      table.row(
          Stream.concat(Stream.of(round), FIGURES.stream().map(it -> it.show(run.get(it))))
              .toArray());
    }
    double wrong = Sample.of(starts, Figure.WRONG).sum();
    String report =
        "%s%n%d of %d starts had a failover. %,.0f answers were missing, and %,.0f were wrong.%n"
            .formatted(
                table,
                starts.stream().filter(run -> run.get(Figure.ELECTIONS) > 0).count(),
                rounds,
                Sample.of(starts, Figure.MISSING).sum(),
                wrong);
    if (wrong > 0) {
      throw new RunFailed(report);
    }
    return report;
  }

  /** Once each shard has its preferred leader, no hand-over is due, so each election counts. */
  private MeasuredRun startAndBurst(ForkedJvm.Options forks) throws RunFailed, IOException {
    long beganNanos = System.nanoTime();
    try (ContestantJvms jvms =
        new ContestantJvms(
            Contestant.of(build).orElseThrow(),
            EntityWorkload.CALLERS_IN_BURST,
            Duration.ZERO,
            forks,
            List.of())) {
      jvms.awaitSpread();
      double terms = jvms.terms();
      double startSeconds = (System.nanoTime() - beganNanos) / 1e9;
      Waiting.pause((long) (warmupSeconds * 1e9));
      MeasuredRun run =
          jvms.turn(Load.atFullSpeed(Load.Kind.BURST), seconds, /* restSeconds= */ 0)
              .with(Figure.START_SECONDS, startSeconds)
              .with(Figure.ELECTIONS, jvms.terms() - terms);
      if (run.get(Figure.ELECTIONS) > 0) {
        jvms.printLogs();
      }
      jvms.readBack();
      return new MeasuredRun(run.figures(), jvms.counts().settings());
    }
  }
}
