package io.troupe.bench.group;

import io.troupe.bench.driver.ClosedLoop;
import io.troupe.bench.driver.ClosedLoop.Measured;
import io.troupe.bench.driver.Completion;
import io.troupe.bench.driver.Values;
import io.troupe.bench.group.ReadBack.Written;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes to one system in a {@link ClosedLoop}, and remembers what became of each write.
 *
 * <p>Loads follow each other, each drained before the next. Ids count up from 0 through all of them
 * and are never written twice. One thread calls; completions may come from any.
 */
public final class LoadDriver {
  private static final long MAX_CATCH_UP_SECONDS = 120;

  private final ReplicatedSystem system;
  private final AtomicLong nextId = new AtomicLong();
  private final Set<Long> refused = ConcurrentHashMap.newKeySet();
  private final Set<Long> unknown = ConcurrentHashMap.newKeySet();
  private final Set<Long> completedTwice = ConcurrentHashMap.newKeySet();
  private final Set<String> reasons = ConcurrentHashMap.newKeySet();

  public LoadDriver(ReplicatedSystem system) {
    this.system = system;
  }

  /** Begins a load, which the caller stops. */
  ClosedLoop start(int valueBytes, int outstanding) {
    return new ClosedLoop(outstanding)
        .start(caller -> {
          long id = nextId.getAndIncrement();
          system.write(Values.encode(id, valueBytes), new PendingWrite(caller, id));
        });
  }

  /**
   * Loads the system, lets it settle, measures, stops the load and waits for what is outstanding.
   */
  public Measured run(int valueBytes, int outstanding, double settleSeconds, double seconds) {
    ClosedLoop loop = start(valueBytes, outstanding);
    Measured measured = loop.settle(settleSeconds).measure(seconds);
    loop.stop();
    return measured;
  }

  /** Returns what was written so far; final only between loads. */
  Written written() {
    return new Written(nextId.get(), refused, unknown);
  }

  public long acknowledged() {
    return written().acknowledged();
  }

  /** Returns how many writes were refused, or have an unknown outcome. */
  public long troubled() {
    return (long) refused.size() + unknown.size();
  }

  /** Ids whose completion was called more than once: a fault of the system or its adapter. */
  Set<Long> completedTwice() {
    return Set.copyOf(completedTwice);
  }

  /** Returns why writes were refused or ended unknown. */
  Set<String> reasons() {
    return Set.copyOf(reasons);
  }

  /** Throws unless writes were acknowledged in the measured time, and all nodes have them all. */
  void verify(Measured measured) {
    reasons.forEach(reason -> System.err.println("a write did not succeed: " + reason));
    if (measured.latencies().getTotalCount() == 0) {
      throw new IllegalStateException("no write was acknowledged in the measured time");
    } else if (!completedTwice.isEmpty()) {
      throw new IllegalStateException(completedTwice.size() + " writes were completed twice");
    }
    readBack(system, "");
  }

  /**
   * Throws unless all nodes of a group have applied the same, and all that was acknowledged.
   *
   * @param when begins the message
   */
  public void readBack(ReplicatedSystem group, String when) {
    ReadBack.awaitCatchUp(group.applied(), written(), MAX_CATCH_UP_SECONDS);
    List<String> problems = ReadBack.problems(group.applied(), written());
    if (!problems.isEmpty()) {
      throw new IllegalStateException(when + String.join("; ", problems));
    }
  }

  /** One write under way. A second completion is recorded and otherwise ignored. */
  private final class PendingWrite extends AtomicBoolean implements Completion {
    private static final long serialVersionUID = 1L;

    private final transient ClosedLoop.Caller caller;
    private final long id;

    PendingWrite(ClosedLoop.Caller caller, long id) {
      this.caller = caller;
      this.id = id;
    }

    @Override
    public void succeeded() {
      if (completes()) {
        caller.succeeded();
      }
    }

    @Override
    public void failed(String reason) {
      didNotSucceed(refused, reason);
    }

    @Override
    public void unknown(String reason) {
      didNotSucceed(unknown, reason);
    }

    private void didNotSucceed(Set<Long> ids, String reason) {
      if (completes()) {
        ids.add(id);
        reasons.add(reason);
        caller.goOnLater();
      }
    }

    private boolean completes() {
      boolean first = compareAndSet(false, true);
      if (!first) {
        completedTwice.add(id);
      }
      return first;
    }
  }
}
