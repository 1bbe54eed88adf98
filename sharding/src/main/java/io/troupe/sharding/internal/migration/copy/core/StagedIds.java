package io.troupe.sharding.internal.migration.copy.core;

import io.troupe.sharding.internal.base.sort.DiskSorter;
import io.troupe.sharding.internal.migration.export.JsonLine;
import io.troupe.sharding.internal.proto.export.StagedId;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Gathers fragments in temporary files, and gives them back merged, id by id. Thread-safe. */
public final class StagedIds implements Closeable {
  private static final int MEMORY_BYTES = 16 << 20;

  private final Spool spool;
  private final DiskSorter sorter;
  private volatile boolean isEmpty = true;

  StagedIds(Path directory, Spool spool) {
    this.spool = spool;
    this.sorter = new DiskSorter(directory, MEMORY_BYTES);
  }

  boolean isEmpty() {
    return isEmpty;
  }

  public void add(StagedId.Builder fragment) {
    isEmpty = false;
    spool.sort(sorter, fragment.getId().hashCode(), fragment.build().toByteArray());
  }

  /**
   * Visits all ids, and removes them. Call it after the last {@link #add}.
   *
   * @return how many there were
   */
  public synchronized long drain(Consumer<StagedId.Builder> visitor) throws IOException {
    Map<String, StagedId.Builder> withHash = new LinkedHashMap<>();
    long[] hash = {0};
    long[] count = {0};
    Runnable endHash =
        () -> {
          count[0] += withHash.size();
          withHash.values().forEach(visitor);
          withHash.clear();
        };
    sorter.drain((key, value) -> {
      if (key != hash[0]) {
        endHash.run();
        hash[0] = key;
      }
      StagedId fragment = StagedId.parseFrom(value);
      StagedId.Builder merged =
          withHash.computeIfAbsent(fragment.getId(), id -> StagedId.newBuilder());
      if (merged.hasHistory() && fragment.hasHistory()) {
        throw new IllegalArgumentException(
            JsonLine.shown(fragment.getId()) + " has two histories: leave one out");
      }
      merged.mergeFrom(fragment);
    });
    endHash.run();
    return count[0];
  }

  @Override
  public void close() throws IOException {
    sorter.close();
  }
}
