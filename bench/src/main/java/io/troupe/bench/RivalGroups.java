package io.troupe.bench;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicLongArray;

/** Many groups of another library, each behind the adapter for a single group. */
public final class RivalGroups implements ReplicatedGroups {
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
  public String name() {
    return groups.get(0).name();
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
  public long missing() {
    long missing = 0;
    for (int group = 0; group < groups.size(); group++) {
      long applied =
          groups.get(group).applied().stream().mapToLong(AppliedValues::count).max().orElseThrow();
      missing += Math.max(0, acknowledged.get(group) - applied);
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
