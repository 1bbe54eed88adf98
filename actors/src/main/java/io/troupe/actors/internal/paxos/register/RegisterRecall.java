package io.troupe.actors.internal.paxos.register;

import io.troupe.actors.internal.wire.journal.RegisterRestated;
import io.troupe.protocols.paxos.register.RegisterEvent;
import io.troupe.protocols.paxos.register.RegisterMemory;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the memory of a role of registers back, from a journal that {@link Compaction} may have
 * shortened. A compaction that was not finished counts for nothing: what it was to replace is still
 * there. Not thread-safe.
 */
final class RegisterRecall {
  /** A compaction of which not all parts were read. */
  private static final class Restating {
    private final RegisterMemory memory = new RegisterMemory();
    private final List<RegisterEvent> since = new ArrayList<>();
    private int parts;
  }

  private @Nullable RegisterMemory memory;
  private @Nullable Restating restating;

  /**
   * Returns what is remembered.
   *
   * @throws IllegalStateException if the journal begins with a compaction that it does not finish
   */
  RegisterMemory memory() {
    if (memory == null && restating != null) {
      throw new IllegalStateException(
          "the journal of the registers holds only the first parts of a compaction");
    }
    return memory == null ? new RegisterMemory() : memory;
  }

  /**
   * Takes the next event of the journal.
   *
   * @throws IllegalStateException if it does not fit: the journal is damaged
   */
  void apply(Object event) {
    switch (event) {
      case RegisterEvent step -> {
        if (memory == null && restating == null) {
          memory = new RegisterMemory();
        }
        if (memory != null) {
          memory.apply(step);
        }
        if (restating != null) {
          restating.since.add(step);
        }
      }
      case RegisterRestated restated -> restate(restated);
      default ->
          throw new IllegalStateException(
              "the journal of the registers holds an unknown event: " + event);
    }
  }

  private void restate(RegisterRestated restated) {
    if (restated.part() == 1) {
      restating = new Restating();
    }
    Restating all = restating == null ? new Restating() : restating;
    if (restated.part() != ++all.parts) {
      throw new IllegalStateException(
          "part " + restated.part() + " of a compaction after " + (all.parts - 1) + " parts");
    }
    restated.events().forEach(all.memory::apply);
    if (restated.isLast()) {
      all.since.forEach(all.memory::apply);
      memory = all.memory;
      restating = null;
    }
  }
}
