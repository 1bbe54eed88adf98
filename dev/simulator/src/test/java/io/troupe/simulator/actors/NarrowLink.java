package io.troupe.simulator.actors;

import io.troupe.simulator.VirtualTime;

/** A link that carries one parcel after the other, and whose queue has no bound. */
final class NarrowLink {
  private final VirtualTime time;
  private final long bytesPerSecond;
  private long freeAtNanos;
  private long queuedBytes;
  private long mostQueuedBytes;
  private long carriedBytes;

  NarrowLink(VirtualTime time, long bytesPerSecond) {
    this.time = time;
    this.bytesPerSecond = bytesPerSecond;
  }

  void carry(Parcel parcel, Runnable onCarried) {
    int bytes = parcel.sizeBytes();
    mostQueuedBytes = Math.max(mostQueuedBytes, queuedBytes);
    queuedBytes += bytes;
    freeAtNanos = Math.max(freeAtNanos, time.nowNanos()) + bytes * 1_000_000_000L / bytesPerSecond;
    time.after(
        freeAtNanos - time.nowNanos(),
        () -> {
          queuedBytes -= bytes;
          carriedBytes += bytes;
          onCarried.run();
        });
  }

  /** Returns the most bytes behind which a parcel has waited. */
  long mostQueuedBytes() {
    return mostQueuedBytes;
  }

  long carriedBytes() {
    return carriedBytes;
  }
}
