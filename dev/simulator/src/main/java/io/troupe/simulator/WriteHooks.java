package io.troupe.simulator;

import java.util.ArrayList;
import java.util.List;

/** Runs actions once, each right after an event of some kind was handed to the disk. */
public final class WriteHooks {
  private record Hook(String eventKind, Runnable then) {}

  private final List<Hook> hooks = new ArrayList<>();

  /** Runs {@code then} once, right after the next event of this kind. */
  public void add(String eventKind, Runnable then) {
    hooks.add(new Hook(eventKind, then));
  }

  /** Drops all actions that have not run yet. */
  public void clear() {
    hooks.clear();
  }

  /** The event was handed to the disk. {@link Wrapper#kindOf} says of which kind it is. */
  public void run(Object event) {
    String kind = Wrapper.kindOf(event);
    List<Hook> due = hooks.stream().filter(hook -> hook.eventKind.equals(kind)).toList();
    hooks.removeAll(due);
    due.forEach(hook -> hook.then.run());
  }
}
