package io.troupe.sharding.internal.migration.export;

import io.troupe.sharding.internal.cluster.ring.RingClient;
import io.troupe.sharding.internal.node.job.Blocking;

/**
 * Tells a job that has read the store whether an entity was erased since, so that the job can begin
 * again without it (I112). The ring group counts each erasure before that is reported as done.
 * Thread-safe.
 */
public final class ErasureWatch {

  /** The end of an attempt that may have read an entity which is erased by now. */
  static final class Outdated extends IllegalStateException {
    private static final long serialVersionUID = 1;

    private Outdated() {
      super("entities were erased while it ran: repeat it when the erasures have ended");
    }
  }

  private final RingClient ring;
  private final long atStart;

  ErasureWatch(RingClient ring) {
    this.ring = ring;
    this.atStart = count(ring);
  }

  /** No erasure ends without the ring group, and an export must still get the data out then. */
  private static long count(RingClient ring) {
    return Blocking.await(ring.readState().exceptionally(_ -> ring.newestState()))
        .getErasures()
        .getLast();
  }

  /** Throws if an erasure has ended since this watch began. Blocks. */
  public void requireNone() {
    requireUnchanged(count(ring));
  }

  /** Throws if this node has heard of such an erasure. Returns at once. */
  public void requireNoneKnown() {
    requireUnchanged(ring.newestState().getErasures().getLast());
  }

  private void requireUnchanged(long count) {
    if (count > atStart) {
      throw new Outdated();
    }
  }
}
