package io.troupe.persistence.internal.settings;

import com.typesafe.config.Config;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The limit of a heap, and the rule by which all budgets of memory follow it. Each budget has a
 * usual size, which suits a heap of 1 GiB. In a smaller heap it shrinks in proportion.
 *
 * <p>Fixed sizes would fill a small container's heap under light traffic, as each lone write leaves
 * a frame and an entry of the journal's index. All budgets shrink by the same factor, which keeps
 * their ratios. Buffers outside the heap shrink too, since the heap is the only size that a JVM is
 * always told.
 *
 * <p>A shrunk queue of writes takes one more write of any legal size, so no size becomes illegal. A
 * value counts as a default if it comes from a {@code reference.conf}, so the keys still read as
 * sizes. Limits of stored data, such as those of registers, stay.
 */
public record Heap(long bytes) {
  /** A heap in which all budgets have their usual sizes. */
  public static final Heap USUAL = new Heap(1L << 30);

  /**
   * The path at which a simulation or a test gives a heap in the place of the JVM's. It is no
   * setting for users, and the embedded journal does not read it.
   */
  public static final String SIMULATED = "troupe-simulation.heap";

  /** Queues are empty most of the time, so they keep their usual sizes down to this heap. */
  private static final long FULL_QUEUES_BYTES = 256L << 20;

  public static Heap ofJvm() {
    return new Heap(Runtime.getRuntime().maxMemory());
  }

  /** Returns the heap of the node that has this configuration. */
  public static Heap of(Config system) {
    return system.hasPath(SIMULATED) ? new Heap(system.getBytes(SIMULATED)) : ofJvm();
  }

  /** Returns the size of a cache or a buffer, or of a bound at which work waits or is repeated. */
  public long budget(long usual) {
    return shrunk(usual, USUAL.bytes);
  }

  /** Returns the same for a size that fits into an {@code int}. */
  public int budget(int usual) {
    return (int) shrunk(usual, USUAL.bytes);
  }

  /** Returns the size of a queue whose overflow fails a write or drops a message. */
  public int queue(int usual) {
    return (int) shrunk(usual, FULL_QUEUES_BYTES);
  }

  /** Returns the same for a size of any length. */
  public long queue(long usual) {
    return shrunk(usual, FULL_QUEUES_BYTES);
  }

  /**
   * Refuses a heap that is too small.
   *
   * @param user of the heap, as in "a node with shards"
   * @param exception makes the error from its message
   */
  public void require(
      int leastMebibytes, String user, Function<String, RuntimeException> exception) {
    if (nominalBytes() < (long) leastMebibytes << 20) {
      throw exception.apply(
          ("the JVM's heap is limited to %d MiB, and %s needs at least %d MiB. Raise -Xmx; without"
                  + " that flag, a JVM takes a quarter of its container's memory")
              .formatted(bytes >> 20, user, leastMebibytes));
    }
  }

  /**
   * Returns a warning for each budget that the application has set to the whole heap or more. Such
   * a node is not refused, as it runs well under a light load.
   *
   * @param keys the whole paths of budgets whose contents are in the heap
   */
  public static List<String> oversizedBudgets(Config system, String... keys) {
    Heap heap = of(system);
    Section all = Section.of(system, "");
    return Stream.of(keys)
        .filter(key -> all.budget(key, 0) >= heap.bytes)
        .map(key ->
            ("%s = %s is no less than the JVM's heap of %d MiB, so load can end this node with"
                    + " an OutOfMemoryError. Remove the setting, as its default follows the"
                    + " heap, or raise -Xmx")
                .formatted(key, all.text(key), heap.bytes >> 20))
        .toList();
  }

  private long shrunk(long usual, long fullBytes) {
    long nominal = nominalBytes();
    return nominal >= fullBytes ? usual : (long) Math.ceil((double) usual * nominal / fullBytes);
  }

  /**
   * Returns about what {@code -Xmx} says, up to the usual heap. Some collectors report up to a
   * ninth less, so this rounds up to an eighth of the next power of two.
   */
  private long nominalBytes() {
    long known = Math.min(bytes, USUAL.bytes);
    long step = Math.max(1, Long.highestOneBit(known) / 4);
    return (known + step - 1) / step * step;
  }
}
