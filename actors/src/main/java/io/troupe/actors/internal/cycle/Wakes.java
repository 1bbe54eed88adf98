package io.troupe.actors.internal.cycle;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Puts off the waking of dispatchers, for a thread that is in no cycle. */
public final class Wakes {
  private static final ThreadLocal<@Nullable List<Sleeper>> PUT_OFF = new ThreadLocal<>();

  private Wakes() {}

  /** Runs a short task, and only then wakes the dispatchers to which it has given work. */
  public static void after(Runnable task) {
    Sleeper last = afterAllButLast(task);
    if (last != null) {
      last.wake().run();
    }
  }

  /** Does the same, but returns the last dispatcher, which the caller must wake or run. */
  static @Nullable Sleeper afterAllButLast(Runnable task) {
    List<Sleeper> outer = PUT_OFF.get();
    List<Sleeper> sleepers = new ArrayList<>(2);
    PUT_OFF.set(sleepers);
    try {
      task.run();
      return sleepers.isEmpty() ? null : sleepers.remove(sleepers.size() - 1);
    } finally {
      PUT_OFF.set(outer);
      sleepers.forEach(sleeper -> sleeper.wake().run());
    }
  }

  /** Wakes a sleeper after the calling thread's task, if it has one here, and otherwise at once. */
  static void add(Sleeper sleeper) {
    List<Sleeper> sleepers = PUT_OFF.get();
    if (sleepers == null) {
      sleeper.wake().run();
    } else if (!sleepers.contains(sleeper)) {
      sleepers.add(sleeper);
    }
  }
}
