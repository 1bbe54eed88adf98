package io.troupe.bench;

import io.troupe.bench.entity.BackupRun;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures a backup and a restore, and what the backup costs the writers. */
@Command(
    name = "backup",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    showDefaultValues = true,
    description = {
      "Fills three nodes, each in a JVM with 512 MB of heap, with entities of 1 KB. Backs them up",
      "beside writers, and restores that backup into three new nodes."
    })
final class BackupBenchmark implements Callable<Integer> {
  @Option(names = "--entities", split = ",", description = "One run for each number.")
  private List<Integer> entities = List.of(100_000, 1_000_000);

  @Option(names = "--writers", description = "Asks that each node keeps under way.")
  private int writers = 16;

  @Option(names = "--max-rate", description = "troupe.sharding.backup.max-rate, such as 32MiB.")
  private String maxRate = "";

  @Option(names = "--seconds", description = "Of each turn without a backup, before and after it.")
  private int seconds = 8;

  @Option(names = "--warm-up", description = "Seconds of full load before anything is measured.")
  private int warmUp = 30;

  @Override
  public Integer call() throws Exception {
    Path scratch = ForkedJvm.scratch("backup");
    System.out.println(BackupRun.HEADING);
    for (int count : entities) {
      BackupRun run = new BackupRun(scratch.resolve(String.valueOf(count)), count, maxRate);
      System.out.println(run.row(writers, Duration.ofSeconds(warmUp), Duration.ofSeconds(seconds)));
    }
    return CommandLine.ExitCode.OK;
  }
}
