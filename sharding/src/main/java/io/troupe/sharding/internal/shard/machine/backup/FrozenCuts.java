package io.troupe.sharding.internal.shard.machine.backup;

import io.troupe.sharding.internal.proto.cut.CutPage;
import io.troupe.sharding.internal.proto.cut.ReadCut;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The states that one replica has frozen for cuts. Each keeps old files of the database on disk, so
 * there are few, and they expire. They are read on other threads than the state machine's, and
 * neither waits for the other. Thread-safe.
 */
public final class FrozenCuts {
  /** A cut ends when it was not kept for so long. */
  public static final Duration MAX_IDLE = Duration.ofMinutes(1);

  /** A further cut ends the one that was kept longest ago. */
  static final int MAX_OPEN = 4;

  private static final class Open {
    private final FrozenShard state;
    private Duration idle = Duration.ZERO;

    /** Reference count: one for each reader, plus one while the cut is open. */
    private int users = 1;

    private Open(FrozenShard state) {
      this.state = state;
    }
  }

  /** The one that was kept longest ago comes first. */
  private final Map<Long, Open> byCut = new LinkedHashMap<>();

  synchronized void add(long cut, FrozenShard state) {
    end(cut);
    byCut.put(cut, new Open(state));
    if (byCut.size() > MAX_OPEN) {
      end(byCut.keySet().iterator().next());
    }
  }

  synchronized void keep(long cut) {
    Open open = byCut.remove(cut);
    if (open != null) {
      open.idle = Duration.ZERO;
      byCut.put(cut, open);
    }
  }

  synchronized void end(long cut) {
    Open open = byCut.remove(cut);
    if (open != null) {
      leave(open);
    }
  }

  /** Ends all cuts on this replica. */
  public synchronized void endAll() {
    List.copyOf(byCut.keySet()).forEach(this::end);
  }

  /** Lets time pass, and ends the cuts whose readers have gone away. */
  public synchronized void age(Duration passed) {
    for (Map.Entry<Long, Open> entry : List.copyOf(byCut.entrySet())) {
      Open open = entry.getValue();
      open.idle = open.idle.plus(passed);
      if (open.idle.compareTo(MAX_IDLE) > 0) {
        end(entry.getKey());
      }
    }
  }

  /** Returns how many cuts are open. */
  public synchronized int count() {
    return byCut.size();
  }

  /** Returns whether a cut is open. */
  public synchronized boolean has(long cut) {
    return byCut.containsKey(cut);
  }

  /**
   * Reads a page from the disk; empty if this replica does not have the cut.
   *
   * @throws io.troupe.persistence.JournalException if the database fails or is damaged
   */
  public Optional<CutPage> read(ReadCut request) {
    Optional<Open> open = enter(request.getCut());
    try {
      return open.map(it -> it.state.read(request));
    } finally {
      open.ifPresent(this::leave);
    }
  }

  private synchronized Optional<Open> enter(long cut) {
    Optional<Open> open = Optional.ofNullable(byCut.get(cut));
    open.ifPresent(it -> it.users++);
    return open;
  }

  private synchronized void leave(Open open) {
    open.users--;
    if (open.users == 0) {
      open.state.close();
    }
  }
}
