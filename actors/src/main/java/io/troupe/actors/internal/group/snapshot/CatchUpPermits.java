package io.troupe.actors.internal.group.snapshot;

import io.troupe.actors.spi.CopyProgress;
import io.troupe.protocols.raft.CatchUpPermit;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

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

  /** The permits that were last refused, the oldest first. Guarded by {@link #holders}. */
  private final SequencedSet<Permit> refused = new LinkedHashSet<>();

  private final IncomingCopies shown;

  public CatchUpPermits(LongSupplier clock) {
    this.shown = new IncomingCopies(clock);
  }

  /** See {@link io.troupe.actors.spi.ReplicaHost#copyProgress}. */
  public Optional<CopyProgress> progress() {
    return shown.progress();
  }

  /** Returns a permit for one replica, which is not held yet. */
  public Permit newPermit(boolean isOnDisk) {
    return new Permit(isOnDisk ? shown.new Copy() : null);
  }

  /** One replica's claim. Its methods belong to that replica. */
  public final class Permit implements CatchUpPermit {
    private volatile Runnable onFree = () -> {};
    private long refusals;
    private boolean hasAsked;
    private boolean isRestoring;

    private final IncomingCopies.@Nullable Copy copy;

    private Permit(IncomingCopies.@Nullable Copy copy) {
      this.copy = copy;
    }

    /** Has a task run, on any thread, when this permit was refused and one has become free. */
    public void whenFree(Runnable task) {
      onFree = task;
    }

    /** Returns how often this permit was refused. */
    public long refusals() {
      return refusals;
    }

    private void show(Consumer<IncomingCopies.Copy> news) {
      if (copy != null) {
        news.accept(copy);
      }
    }

    /** So much of the snapshot is stored. */
    public void onStored(long keptBytes, long allBytes) {
      show(it -> it.received(keptBytes, allBytes));
    }

    /** The machine has read so much of the snapshot. */
    public void onInstalled(long readBytes, long allBytes) {
      show(it -> it.installed(readBytes, allBytes));
    }

    @Override
    public boolean tryAcquire(long nowNanos) {
      synchronized (holders) {
        holders
            .values()
            .removeIf(it -> !it.isRestoring && nowNanos - it.progressNanos >= TIMEOUT_NANOS);
        hasAsked = true;
        boolean wasGranted = holders.size() < MAX || holders.containsKey(this);
        if (wasGranted) {
          holders.put(this, new Holder(nowNanos, isRestoring));
          refused.remove(this);
        } else {
          refusals++;
          refused.add(this);
        }
        show(it -> it.asked(wasGranted));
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
      if (hasAsked && !isRestoring) {
        release();
      }
    }

    /** The replica has its state, or has stopped. */
    public void release() {
      hasAsked = false;
      show(IncomingCopies.Copy::end);
      isRestoring = false;
      synchronized (holders) {
        refused.remove(this);
        if (holders.remove(this) != null && !refused.isEmpty()) {
          refused.removeFirst().onFree.run();
        }
      }
    }
  }
}
