package io.troupe.sharding.volumes;

import static io.troupe.testkit.multijvm.Waiting.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.troupe.rig.NodeSettings;
import io.troupe.rig.Rig;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Writes 660 MiB of events to one node on a volume of 1.5 GiB, unless it refuses before, and prints
 * how much of the volume that has taken at most. Its argument is a directory.
 */
final class BurstMain {
  static final String RESULT = "result: ";

  private BurstMain() {}

  public static void main(String[] arguments) {
    Volume.runAndEnd(() -> run(Path.of(arguments[0])));
  }

  private static void run(Path directory) throws Exception {
    Volume volume = Volume.mountFor(directory.resolve("node-1"), 1536);
    AtomicLong peakMib = new AtomicLong();
    Runnable sample = () -> peakMib.accumulateAndGet(volume.usedMib(), Math::max);
    var sampling =
        Executors.newSingleThreadScheduledExecutor()
            .scheduleAtFixedRate(sample, 0, 10, TimeUnit.MILLISECONDS);
    String settings = NodeSettings.NO_NETWORK + "troupe.sharding.shards = 31";
    Rig node = Rig.of(1, directory).settings(settings).onStart(Logs::init).start();
    Logs logs = new Logs(node.system(), 200, 20, 2 << 10);

    List<Throwable> failures = List.of();
    while (failures.isEmpty() && logs.acknowledgedMib() < 660) {
      failures = logs.write(PATIENCE);
    }
    sampling.cancel(false);
    Path data = directory.resolve("node-1");
    System.out.printf(
        "%s%s: %d MiB of events, %d MiB of disk at the peak; now %d MiB, of which %d are the"
            + " state, %d the journal's tables, and %d its log%n",
        RESULT,
        failures.isEmpty() ? "all taken" : "refused",
        logs.acknowledgedMib(),
        peakMib.get(),
        volume.usedMib(),
        mibOf(data.resolve("shards/db")),
        mibOf(data.resolve("journal/db")),
        mibOf(data.resolve("journal/log")));
    assertThat(failures).allSatisfy(it -> assertThat(it).hasMessageContaining("disk space"));
    assertThat(logs.acknowledgedMib()).isGreaterThan(400);
    assertThat(logs.read(logs.ids.get(0))).isEqualTo(logs.acknowledged(logs.ids.get(0)));
  }

  private static long mibOf(Path directory) {
    return Stream.of(directory.toFile().listFiles()).mapToLong(File::length).sum() >> 20;
  }
}
