package io.troupe.actors.internal.group.snapshot;

import io.troupe.actors.spi.CopyProgress;
import java.time.Duration;
import java.util.HashSet;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/** Follows the copies of states on disk that this node gets, or waits for. Thread-safe. */
public final class IncomingCopies {
  /** Copies that end sooner are of no interest. */
  private static final long SHOWN_AFTER_NANOS = Duration.ofSeconds(3).toNanos();

  private final LongSupplier clock;
  private final Set<Copy> copies = new HashSet<>();

  /** The time since which there has always been a copy. */
  private long beganNanos;

  /** The sizes of the copies that have ended since then. */
  private LongSummaryStatistics ended = new LongSummaryStatistics();

  public IncomingCopies(LongSupplier clock) {
    this.clock = clock;
  }

  /** Returns what remains; empty if nothing does. */
  public synchronized Optional<CopyProgress> progress() {
    long now = clock.getAsLong();
    forgetAbandoned(now);
    if (copies.isEmpty() || now - beganNanos < SHOWN_AFTER_NANOS) {
      return Optional.empty();
    }
    LongSummaryStatistics sizes =
        copies.stream().mapToLong(it -> it.bytes).filter(it -> it > 0).summaryStatistics();
    long unknown = copies.size() - sizes.getCount();
    sizes.combine(ended);
    long done = ended.getSum() + copies.stream().mapToLong(it -> it.doneBytes).sum();
    long left = sizes.getSum() + (long) (unknown * sizes.getAverage()) - done;
    int waiting = (int) copies.stream().filter(it -> it.isWaiting).count();
    Optional<Duration> time =
        done == 0
            ? Optional.empty()
            : Optional.of(Duration.ofNanos((long) ((double) left / done * (now - beganNanos))));
    return Optional.of(new CopyProgress(copies.size() - waiting, waiting, left, time));
  }

  private void forgetAbandoned(long now) {
    copies.removeIf(it -> !it.isInstalling && now - it.seenNanos >= CatchUpPermits.TIMEOUT_NANOS);
  }

  /** The copy of one replica. It counts from the first call on, until it ends or is abandoned. */
  final class Copy {
    private long seenNanos;
    private boolean isWaiting;
    private boolean isInstalling;
    private long bytes;
    private long doneBytes;

    void asked(boolean isGranted) {
      synchronized (IncomingCopies.this) {
        see();
        isWaiting = !isGranted;
      }
    }

    void received(long keptBytes, long allBytes) {
      advance(keptBytes / 2, allBytes, false);
    }

    void installed(long readBytes, long allBytes) {
      advance((allBytes + readBytes) / 2, allBytes, true);
    }

    private void advance(long done, long all, boolean installs) {
      synchronized (IncomingCopies.this) {
        see();
        isWaiting = false;
        isInstalling = installs;
        bytes = all;
        doneBytes = done;
      }
    }

    void end() {
      synchronized (IncomingCopies.this) {
        if (copies.remove(this) && isInstalling) {
          ended.accept(bytes);
        }
        isInstalling = false;
      }
    }

    private void see() {
      long now = clock.getAsLong();
      if (!copies.contains(this)) {
        forgetAbandoned(now);
        if (copies.isEmpty()) {
          beganNanos = now;
          ended = new LongSummaryStatistics();
        }
        bytes = 0;
        doneBytes = 0;
        copies.add(this);
      }
      seenNanos = now;
    }
  }
}
