package io.troupe.actors.internal.group.snapshot;

import io.troupe.protocols.raft.CatchUpPermit;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Lets few replicas of a node fetch a whole state at the same time. Such a replica keeps in memory
 * whatever is committed until it has read its snapshot. All replicas of a node at once, after its
 * disk was lost, would need more memory than there is, and as much disk again at the leaders.
 *
 * <p>Thread-safe.
 */
public final class CatchUpPermits {
  private static final int MAX = 2;

  /** After so long without progress, such as when a leader has died, a permit goes to another. */
  static final long TIMEOUT_NANOS = Duration.ofSeconds(10).toNanos();

  private record Holder(long progressNanos, boolean isRestoring) {}

  private final Map<Permit, Holder> holders = new HashMap<>();

  /** Returns a permit for one replica, which is not held yet. */
  public Permit newPermit() {
    return new Permit();
  }

  /** One replica's claim. Its methods belong to that replica. */
  public final class Permit implements CatchUpPermit {
    private boolean wasGranted;
    private boolean isRestoring;

    private Permit() {}

    @Override
    public boolean tryAcquire(long nowNanos) {
      synchronized (holders) {
        holders
            .values()
            .removeIf(it -> !it.isRestoring && nowNanos - it.progressNanos >= TIMEOUT_NANOS);
        wasGranted = holders.size() < MAX || holders.containsKey(this);
        if (wasGranted) {
          holders.put(this, new Holder(nowNanos, false));
        }
        return wasGranted;
      }
    }

    /** A chunk of the snapshot has arrived. */
    public void onChunk(long nowNanos) {
      synchronized (holders) {
        holders.replace(this, new Holder(nowNanos, false));
      }
    }

    /** The snapshot is complete, and the state is read from it, which may take long. */
    public void onRestoring() {
      isRestoring = true;
      synchronized (holders) {
        holders.replace(this, new Holder(0, true));
      }
    }

    /** Entries are applied. If no snapshot came before them, the replica needs none. */
    public void onApply() {
      if (wasGranted && !isRestoring) {
        release();
      }
    }

    /** The replica has its state, or has stopped. */
    public void release() {
      wasGranted = false;
      isRestoring = false;
      synchronized (holders) {
        holders.remove(this);
      }
    }
  }
}
