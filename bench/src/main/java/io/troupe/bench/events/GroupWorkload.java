package io.troupe.bench.events;

import io.troupe.bench.driver.ClosedLoop.Done;
import io.troupe.bench.driver.ClosedLoop.Measured;
import io.troupe.bench.driver.ClusterSpec;
import io.troupe.bench.group.LoadDriver;
import io.troupe.bench.group.ReplicatedSystem;
import io.troupe.bench.troupe.ManyGroups;
import io.troupe.bench.troupe.TroupeGroup;
import java.nio.file.Path;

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
  public Done run(Load load, double seconds) {
    return switch (load) {
      case GROUPS -> write(toMany, 1024, seconds);
      case GROUP -> write(toOne, 512, seconds);
      case SINGLE_WRITE -> write(toOne, 1, seconds);
      default -> throw new IllegalArgumentException(load.name());
    };
  }

  private static Done write(LoadDriver driver, int outstanding, double seconds) {
    long troubledBefore = driver.troubled();
    Measured measured = driver.run(VALUE_BYTES, outstanding, 0, seconds);
    return new Done(
        measured.latencies(), measured.used().wallNanos(), driver.troubled() - troubledBefore);
  }

  @Override
  public long readBack() {
    many.requireNoneMissing();
    toOne.readBack(one, "");
    return toMany.acknowledged() + toOne.acknowledged();
  }

  @Override
  public String settings() {
    return "";
  }

  @Override
  public void close() {
    many.close();
    one.close();
  }
}
