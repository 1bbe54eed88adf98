package io.troupe.bench;

import io.troupe.bench.driver.Benchmark;
import io.troupe.bench.driver.ForkedJvm;
import io.troupe.bench.driver.Page;
import io.troupe.bench.driver.Release;
import io.troupe.bench.driver.RunFailed;
import io.troupe.bench.size.SizeBenchmark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs the commands that measure the manual's page on performance, and joins their reports. */
@Command(
    name = "page",
    description = {
      "Prints the tables of docs/reference/performance.md. Takes about 45 minutes on two cores.",
      "Needs Linux, 20 GB of disk, and Debian's package postgresql."
    })
final class PageBenchmark extends Benchmark {

  /** The commands, in the order of the page. Their defaults are those of the page. */
  enum Part {
    RATIOS(
        "--quick-compiler --warmup 5 --seconds 1 --rounds 1 --entities 300 --rates 200 --refine 0"
            + " --calls persist:1,recovery:100,live:1"),
    FAILOVER("--kills 1 --baseline-kills 0"),
    RESTART("--warmup 2 --restarts 1"),
    SIZE("--gigabytes 0.02 --warmup 4 --seconds 2 --replayed 1000 --rate 60 --low-rate 30");

    private final String smokeOptions;

    Part(String smokeOptions) {
      this.smokeOptions = smokeOptions;
    }

    String command() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  @Option(names = "--parts", split = ",", description = "The commands that run.")
  private List<Part> parts = List.of(Part.values());

  @Option(names = "--gigabytes", description = "Of the store that SIZE fills, unless --smoke.")
  private double gigabytes = 1;

  @Option(
      names = "--smoke",
      description = "Only show that each part works, in a few minutes. The figures mean nothing.")
  private boolean isSmokeTest;

  @Override
  protected void checkOptions() {
    require(SizeBenchmark.canFill(gigabytes), "--gigabytes", gigabytes, SizeBenchmark.SIZE_RULE);
  }

  @Override
  protected void run(Path scratch, Page page) throws RunFailed, IOException {
    List<String> failed = new ArrayList<>();
    for (Part part : EnumSet.copyOf(parts)) {
      List<String> arguments = argumentsOf(part);
      String command = "`bench/run " + String.join(" ", arguments) + "`";
      System.err.println("running " + command);
      Path report = scratch.resolve(part.command() + ".md");
      boolean hasPassed = runInOwnJvm(arguments, scratch, report);
      page.note(
          hasPassed ? "The next tables are from " + command + "." : command + " **has failed**.");
      if (Files.exists(report)) {
        page.note(withoutHead(Files.readString(report)));
      }
      if (!hasPassed) {
        failed.add(part.command());
      }
    }
    if (!failed.isEmpty()) {
      throw new RunFailed(
          "parts have failed, as their output above says; repeat them with --parts "
              + String.join(",", failed));
    }
  }

  List<String> argumentsOf(Part part) {
    List<String> arguments = new ArrayList<>(List.of(part.command()));
    if (isSmokeTest) {
      arguments.addAll(List.of(part.smokeOptions.split(" ", -1)));
    } else if (part == Part.SIZE) {
      arguments.addAll(List.of("--gigabytes", String.valueOf(gigabytes)));
    }
    return arguments;
  }

  /**
   * Returns whether the command has passed. Its nodes and servers end with its JVM, also after a
   * failure, and so they do not disturb the next part.
   */
  private static boolean runInOwnJvm(List<String> arguments, Path scratch, Path report)
      throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(
                ForkedJvm.JAVA,
                "--enable-native-access=ALL-UNNAMED",
                "-Dbench.checkout=" + Release.CHECKOUT,
                "-cp",
                ForkedJvm.CLASS_PATH,
                Bench.class.getName()));
    command.addAll(arguments);
    command.addAll(List.of("--dir", scratch.toString(), "--out", report.toString()));
    Process process =
        new ProcessBuilder(command)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD) // the file has the same
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    return process.onExit().join().exitValue() == 0;
  }
}
