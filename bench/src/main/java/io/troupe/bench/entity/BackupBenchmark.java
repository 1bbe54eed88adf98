package io.troupe.bench.entity;

import io.troupe.bench.driver.Benchmark;
import io.troupe.bench.driver.Table;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures a backup and a restore, and what the backup costs the writers. */
@Command(
    name = "backup",
    description = {
      "Fills three nodes, each in a JVM with 512 MB of heap, with entities of 1 KB. Backs them up",
      "beside writers, and restores that backup into three new nodes."
    })
public final class BackupBenchmark extends Benchmark {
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

  @Option(names = "--events", description = "Events of 1 KB that each entity has.")
  private int events = 1;

  @Option(names = "--drill", description = "Only restore a backup, and wait until a view answers.")
  private boolean isDrill;

  @Override
  protected boolean run() throws Exception {
    Path scratch = scratch();
    Table table = isDrill ? BackupRun.drillTable() : BackupRun.table();
    for (int count : entities) {
      BackupRun run = new BackupRun(scratch.resolve(String.valueOf(count)), count, events, maxRate);
      if (isDrill) {
        run.drill(table);
      } else {
        run.run(writers, Duration.ofSeconds(warmUp), Duration.ofSeconds(seconds), table);
      }
    }
    return true;
  }
}
