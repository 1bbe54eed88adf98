package io.troupe.sharding.internal.migration.copy.from;

import io.troupe.sharding.internal.migration.copy.core.Counter;
import io.troupe.sharding.internal.migration.copy.core.Refusals;
import io.troupe.sharding.internal.migration.copy.core.StagedIds;
import io.troupe.sharding.internal.migration.copy.core.Staging;
import io.troupe.sharding.internal.migration.copy.core.TypeFilter;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.plugins.journal.Names;
import io.troupe.sharding.internal.proto.export.StagedId;
import java.io.Closeable;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The ids that a copy is to read, in temporary files. It leaves out the ids of other types, and
 * refuses those that the store cannot take. Not thread-safe, but for {@link #ids}.
 */
final class Listing implements Closeable {
  private final TypeFilter types;
  private final Refusals refusals;
  private final Consumer<String> leftOut;
  private final StagedIds ids;
  private final Counter marked;
  private long offered;

  /**
   * @param leftOut gets the ids of other types
   */
  Listing(Staging staging, TypeFilter types, Refusals refusals, Consumer<String> leftOut, Job job) {
    this.leftOut = leftOut;
    this.types = types;
    this.refusals = refusals;
    this.ids = staging.newIds();
    this.marked = new Counter(job::report, "listing ids", 0);
  }

  StagedIds ids() {
    return ids;
  }

  /** Returns how often an id was offered, also one that was left out or refused. */
  long offered() {
    return offered;
  }

  /** Adds what is found out about an id, and reports the progress. */
  void mark(String id, UnaryOperator<StagedId.Builder> mark) {
    marked.count();
    add(mark.apply(StagedId.newBuilder().setId(id)));
  }

  void add(StagedId.Builder found) {
    offered++;
    if (!types.includes(found.getId())) {
      leftOut.accept(found.getId());
    } else if (isFit(found.getId())) {
      types.meet(found.getId());
      ids.add(found);
    }
  }

  private boolean isFit(String id) {
    try {
      Names.require("persistence id", id);
      return true;
    } catch (IllegalArgumentException unfit) {
      refusals.add(id, Job.reasonOf(unfit));
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    ids.close();
  }
}
