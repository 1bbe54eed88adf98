package io.troupe.bench.driver;

import com.sun.management.GarbageCollectionNotificationInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import javax.management.Notification;
import javax.management.NotificationEmitter;
import javax.management.openmbean.CompositeData;

/** Watches the heap of this JVM without stopping it, until it is asked. */
public final class HeapWatch {
  private static final double MEBIBYTE = 1 << 20;

  private final List<String> pools =
      ManagementFactory.getMemoryPoolMXBeans().stream()
          .filter(pool -> pool.getType() == MemoryType.HEAP)
          .map(MemoryPoolMXBean::getName)
          .toList();
  private final AtomicLong peakBytes = new AtomicLong();

  public HeapWatch() {
    for (var collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      ((NotificationEmitter) collector)
          .addNotificationListener((collection, _) -> note(collection), null, null);
    }
  }

  private void note(Notification collection) {
    long bytes =
        GarbageCollectionNotificationInfo.from((CompositeData) collection.getUserData())
            .getGcInfo()
            .getMemoryUsageAfterGc()
            .entrySet()
            .stream()
            .filter(pool -> pools.contains(pool.getKey()))
            .mapToLong(pool -> pool.getValue().getUsed())
            .sum();
    peakBytes.accumulateAndGet(bytes, Math::max);
  }

  /** Makes a full collection. Returns the most heap after any collection since the last call. */
  public MeasuredRun take() {
    System.gc();
    long live = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    long peak = Math.max(live, peakBytes.getAndSet(0));
    return new MeasuredRun(Map.of(Figure.PEAK_MEBIBYTES, peak / MEBIBYTE), "");
  }
}
