package io.troupe.bench.group;

import io.troupe.bench.driver.Completion;
import io.troupe.bench.driver.Values;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;

/** Many groups of another library, each behind the adapter for a single group. */
public final class RivalGroups implements ReplicatedGroups {
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(50);

  private final List<ReplicatedSystem> groups;
  private final Runnable closeShared;
  private final AtomicLongArray acknowledged;

  /**
   * @param closeShared closes what the groups share, after them
   */
  public RivalGroups(List<? extends ReplicatedSystem> groups, Runnable closeShared) {
    this.groups = List.copyOf(groups);
    this.closeShared = closeShared;
    this.acknowledged = new AtomicLongArray(groups.size());
  }

  @Override
  public SortedMap<String, String> settings() {
    return groups.get(0).settings();
  }

  /**
   * All values of a group have one id, so that its state is as small as that of Troupe's groups.
   */
  @Override
  public void write(byte[] value, Completion completion) {
    int group = (int) (Values.idOf(ByteBuffer.wrap(value)) % groups.size());
    groups
        .get(group)
        .write(Values.encode(0, value.length), new Counted(acknowledged, group, completion));
  }

  @Override
  public long missing(Duration patience) {
    long deadline = System.nanoTime() + patience.toNanos();
    while (missingNow() > 0 && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
    }
    return missingNow();
  }

  /** A write counts if a majority has applied it intact. */
  private long missingNow() {
    long missing = 0;
    for (int group = 0; group < groups.size(); group++) {
      long[] intact =
          groups.get(group).applied().stream()
              .map(AppliedValues::summary)
              .mapToLong(node -> node.count() - node.damaged())
              .sorted()
              .toArray();
      missing += Math.max(0, acknowledged.get(group) - intact[intact.length / 2]);
    }
    return missing;
  }

  @Override
  public void close() {
    groups.forEach(ReplicatedSystem::close);
    closeShared.run();
  }

  private record Counted(AtomicLongArray acknowledged, int group, Completion next)
      implements Completion {
    @Override
    public void succeeded() {
      acknowledged.incrementAndGet(group);
      next.succeeded();
    }

    @Override
    public void failed(String reason) {
      next.failed(reason);
    }

    @Override
    public void unknown(String reason) {
      next.unknown(reason);
    }
  }
}
