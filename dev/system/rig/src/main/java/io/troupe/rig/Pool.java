package io.troupe.rig;

import io.troupe.sharding.HealthAnswer;
import io.troupe.sharding.ShardingAdmin;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;

/** Keeps sound clusters between the tests that borrow them. Thread-safe. */
final class Pool implements AutoCloseable {

  /** In this time, an idle node uses as much CPU as the start of a new one. */
  static final Duration BREAK_EVEN = Duration.ofSeconds(20);

  private final Duration idleTime;
  private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);

  /** Guarded by this. The latest comes first, so that spare clusters stay idle and are closed. */
  private final Deque<Loan> returned = new ArrayDeque<>();

  /** The use of a cluster by one test. */
  final class Loan implements AutoCloseable {

    private final Rig cluster;
    private final List<ActorSystem<?>> systems;

    private Loan(Rig cluster) {
      this.cluster = cluster;
      this.systems = cluster.systems();
    }

    Rig cluster() {
      return cluster;
    }

    /** Gives a sound cluster back. Closes a harmed one, and throws an {@link AssertionError}. */
    @Override
    public void close() {
      try {
        requireSound();
      } catch (RuntimeException | AssertionError harm) {
        try (cluster) {
          throw new AssertionError(
              "this test has harmed a shared cluster, so give it a Rig of its own: "
                  + harm.getMessage(),
              harm);
        }
      }
      keep(this);
    }

    private void requireSound() {
      if (!cluster.systems().equals(systems) || !cluster.running().equals(cluster.nodes())) {
        throw new AssertionError("a node was ended or added");
      }
      for (ActorSystem<?> node : systems) {
        HealthAnswer liveness = ShardingAdmin.get(node).liveness();
        if (!liveness.isYes()) {
          throw new AssertionError(liveness.reasons());
        }
      }
      cluster.awaitReady();
    }
  }

  /**
   * @param idleTime after which a cluster that nobody has borrowed is closed
   */
  Pool(Duration idleTime) {
    this.idleTime = idleTime;
    timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  /** Lends an idle cluster of that size, or a new one. */
  Loan lend(int nodes) {
    return new Loan(takeIdle(nodes).orElseGet(() -> Rig.of(nodes).systemName("shared").start()));
  }

  private synchronized Optional<Rig> takeIdle(int nodes) {
    Optional<Loan> last = returned.stream().filter(it -> it.systems.size() == nodes).findFirst();
    last.ifPresent(returned::remove);
    return last.map(Loan::cluster);
  }

  private synchronized void keep(Loan loan) {
    returned.addFirst(loan);
    var _ = timer.schedule(() -> closeIfIdle(loan), idleTime.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Holds the lock, so that {@link #close} waits for a cluster that is just ending. */
  private synchronized void closeIfIdle(Loan last) {
    if (returned.remove(last)) {
      last.cluster.close();
    }
  }

  @Override
  public synchronized void close() {
    timer.shutdown();
    List.copyOf(returned).forEach(this::closeIfIdle);
  }
}
