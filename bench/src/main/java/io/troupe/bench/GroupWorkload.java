package io.troupe.bench;

import io.troupe.bench.LoadDriver.Measured;
import io.troupe.bench.ReadBack.Written;
import io.troupe.bench.troupe.ManyGroups;
import io.troupe.bench.troupe.TroupeGroup;
import java.nio.file.Path;
import java.time.Duration;

/** The loads of {@code groups}, {@code group} and {@code single}, on two clusters of Troupe. */
final class GroupWorkload implements Workload {
  private static final int GROUPS = 100;
  private static final int VALUE_BYTES = 128;

  private final ManyGroups many;
  private final ReplicatedSystem one;
  private final LoadDriver toMany;
  private final LoadDriver toOne;

  GroupWorkload(Path directory) {
    this.many = new ManyGroups(ClusterSpec.onFreePorts(directory.resolve("many")), GROUPS);
    this.one = TroupeGroup.start(ClusterSpec.onFreePorts(directory.resolve("one")));
    this.toMany = new LoadDriver(many);
    this.toOne = new LoadDriver(one);
  }

  @Override
  public void prepare(Load load) {
    if (load == Load.GROUPS) {
      many.findLeaders();
    }
  }

  @Override
  public Done run(Load load, double seconds) throws InterruptedException {
    return switch (load) {
      case GROUPS -> write(toMany, 1024, seconds);
      case GROUP -> write(toOne, 512, seconds);
      case SINGLE_WRITE -> write(toOne, 1, seconds);
      default -> throw new IllegalArgumentException(load.name());
    };
  }

  private static Done write(LoadDriver driver, int outstanding, double seconds)
      throws InterruptedException {
    long failedBefore = failures(driver.written());
    Measured measured = driver.run(new Cell(VALUE_BYTES, outstanding), 0, seconds);
    if (!measured.drained()) {
      throw new IllegalStateException("some writes were never answered");
    }
    return new Done(
        measured.latencies(),
        measured.used().wallNanos(),
        failures(driver.written()) - failedBefore);
  }

  private static long failures(Written written) {
    return (long) written.refused().size() + written.unknown().size();
  }

  @Override
  public long readBack() {
    long missing = many.missing(Duration.ofMinutes(1));
    if (missing > 0) {
      throw new IllegalStateException(missing + " acknowledged writes are missing");
    }
    CellCommand.verify(one, toOne.written(), "");
    return toMany.written().acknowledged() + toOne.written().acknowledged();
  }

  @Override
  public String settings() {
    return "";
  }

  @Override
  public void close() {
    toMany.close();
    toOne.close();
    many.close();
    one.close();
  }
}
