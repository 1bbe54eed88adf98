package io.troupe.persistence.state;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Gives the free memory of the C library back to the system, while much data passes through
 * RocksDB. The GNU library has up to eight pools for each core, and keeps what is freed in a pool
 * for that pool's threads. As any thread may fill RocksDB's cache, each pool would in time take as
 * much as the whole cache. Thread-safe.
 */
final class NativeHeap {
  private static final long BYTES_BETWEEN_TRIMS = 16 << 20;
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private static final AtomicLong passedBytes = new AtomicLong();

  /** Is linked at its first use, so that a start does not wait for that. */
  private static final class Trim {
    private static final @Nullable MethodHandle FUNCTION = link();

    /** Other C libraries lack the function, and Java may allow native access only to RocksDB. */
    @SuppressWarnings("restricted") // as RocksDB's own library is
    private static @Nullable MethodHandle link() {
      Linker linker = Linker.nativeLinker();
      try {
        return linker
            .defaultLookup()
            .find("malloc_trim")
            .map(it -> linker.downcallHandle(it, FunctionDescriptor.of(JAVA_INT, JAVA_LONG)))
            .orElse(null);
      } catch (IllegalCallerException denied) {
        return null;
      }
    }
  }

  private NativeHeap() {}

  /** Counts bytes that were read or written. Does not block. */
  static void notePassed(long bytes) {
    long before = passedBytes.getAndAdd(bytes);
    if (before < BYTES_BETWEEN_TRIMS && before + bytes >= BYTES_BETWEEN_TRIMS) {
      Thread.ofPlatform().name("troupe-state-trim").daemon().start(NativeHeap::trimWhileUsed);
    }
  }

  private static void trimWhileUsed() {
    long passed = passedBytes.get();
    do {
      trim();
      LockSupport.parkNanos(PAUSE.toNanos());
      passed = passedBytes.addAndGet(-passed);
    } while (passed >= BYTES_BETWEEN_TRIMS);
  }

  private static void trim() {
    try {
      if (Trim.FUNCTION != null) {
        var _ = (int) Trim.FUNCTION.invokeExact(0L);
      }
    } catch (Throwable unexpected) {
      throw new IllegalStateException("the C library cannot give its free memory back", unexpected);
    }
  }
}
