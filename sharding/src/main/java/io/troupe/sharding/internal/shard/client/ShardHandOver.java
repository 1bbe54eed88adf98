package io.troupe.sharding.internal.shard.client;

import io.troupe.actors.spi.HostedGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.apache.pekko.Done;
import org.jspecify.annotations.Nullable;

/**
 * Stops the entity types of one shard before this node hands the shard over, in an order in which a
 * slow type does not hold up the others. Thread-safe.
 *
 * <p>Types of workers stop first, and then the other types. If a type is slow, the types that have
 * stopped run again until the slow one has stopped, too. No type can refuse: when its time is over,
 * it is stopped by force.
 */
public final class ShardHandOver {
  /** A type that has not stopped in this time is slow. */
  private static final Duration QUICK = Duration.ofSeconds(1);

  /** An urgent hand-over stops all types after this time, whichever are still stopping. */
  private static final Duration URGENT = Duration.ofSeconds(3);

  /** The entities of one type in the shard. Both methods return at once. */
  public interface Entities {
    /**
     * Stops the entities, and starts none until {@link #resume} or news about the leader.
     *
     * @param isUrgent whether they get less than their full time
     * @param stopped is completed later, when no entity can take a message any more
     */
    void stop(boolean isUrgent, CompletableFuture<Done> stopped);

    /** Lets entities start again. */
    void resume();
  }

  /** One hand-over. It lasts until the group names its leader, or it is called off. */
  private static final class Attempt {
    private final BooleanSupplier isWanted;
    private final Map<String, CompletableFuture<Done>> stops = new LinkedHashMap<>();
    private final Set<String> slow = new HashSet<>();
    private final List<CompletableFuture<Boolean>> waiting = new ArrayList<>();
    private Haste haste = Haste.NONE;
    private int step;

    private Attempt(BooleanSupplier isWanted) {
      this.isWanted = isWanted;
    }

    private List<String> stopping() {
      return stops.entrySet().stream()
          .filter(it -> !it.getValue().isDone())
          .map(Map.Entry::getKey)
          .toList();
    }
  }

  private enum Haste {
    /** The group knows nothing of the hand-over yet. */
    NONE,
    /** The group waits. */
    URGENT,
    /** All types stop, and none runs again. */
    FINAL
  }

  private final HostedGroup<?, ?, ?> group;
  private final BiConsumer<Duration, Runnable> schedule;

  // Guarded by this. The group calls under a lock of its own, so it is not called under this one.
  private final Map<String, Entities> types = new LinkedHashMap<>();
  private final Map<String, Runnable> workers = new HashMap<>();
  private @Nullable Attempt current;

  ShardHandOver(HostedGroup<?, ?, ?> group, BiConsumer<Duration, Runnable> schedule) {
    this.group = group;
    this.schedule = schedule;
    group.watchLeader(now -> end());
    joinHandOvers(); // also without a type, as the first one may be added during a transfer
  }

  /** Adds a type, before any of its entities starts. A hand-over under way waits for it (I30). */
  public void add(String type, Entities entities) {
    synchronized (this) {
      types.put(type, entities);
      if (current != null) {
        advance(current);
      }
    }
    joinHandOvers();
  }

  /** Has the group wait for the types. If the group has asked already, it asks again. */
  private void joinHandOvers() {
    group.beforeHandOver(mayRefuse -> finish().thenApply(stopped -> Done.getInstance()));
  }

  /** Marks a type as one of workers, which {@code restart} starts when they may run again. */
  public synchronized void addWorkers(String type, Runnable restart) {
    workers.put(type, restart);
  }

  /**
   * Stops all types, with the full time for each.
   *
   * @param isWanted is asked before each step, and calls the hand-over off
   * @return whether all have stopped. If so, the caller must transfer the leadership
   */
  public synchronized CompletionStage<Boolean> prepare(BooleanSupplier isWanted) {
    if (current != null) {
      return CompletableFuture.completedStage(false);
    }
    current = new Attempt(isWanted);
    return await(current);
  }

  /** If news about the leader ends the wait, the group does not rely on it, and asks again. */
  private synchronized CompletionStage<Boolean> finish() {
    Attempt attempt = current == null ? new Attempt(() -> true) : current;
    current = attempt;
    if (attempt.haste == Haste.NONE) {
      attempt.haste = Haste.URGENT;
      // Again, as the types have less time, and may have heard of the leader since.
      stop(attempt, List.copyOf(attempt.stops.keySet()));
      schedule.accept(URGENT, () -> onOverdue(attempt));
    }
    return await(attempt);
  }

  private CompletionStage<Boolean> await(Attempt attempt) {
    CompletableFuture<Boolean> stopped = new CompletableFuture<>();
    attempt.waiting.add(stopped);
    advance(attempt);
    return stopped;
  }

  private synchronized void advance(Attempt attempt) {
    if (!attempt.equals(current)) {
      return;
    }
    List<String> running =
        types.keySet().stream().filter(type -> !attempt.stops.containsKey(type)).toList();
    if (attempt.haste == Haste.FINAL && !running.isEmpty()) {
      stop(attempt, running);
    } else if (attempt.stopping().isEmpty()) {
      takeNextStep(attempt, running);
    }
  }

  private void takeNextStep(Attempt attempt, List<String> running) {
    if (running.isEmpty()) {
      attempt.haste = attempt.haste == Haste.NONE ? Haste.NONE : Haste.FINAL;
      answer(attempt, true);
    } else if (attempt.haste == Haste.NONE && !attempt.isWanted.getAsBoolean()) {
      attempt.stops.keySet().forEach(this::resume);
      end();
    } else {
      List<String> first = running.stream().filter(workers::containsKey).toList();
      stop(attempt, first.isEmpty() ? running : first);
    }
  }

  private void stop(Attempt attempt, List<String> names) {
    for (String type : names) {
      CompletableFuture<Done> stopped = new CompletableFuture<>();
      attempt.stops.put(type, stopped);
      stopped.minimalCompletionStage().thenRun(() -> advance(attempt));
      Objects.requireNonNull(types.get(type)).stop(attempt.haste != Haste.NONE, stopped);
    }
    int step = ++attempt.step;
    schedule.accept(QUICK, () -> resumeQuickTypes(attempt, step));
  }

  /** Slow types stay stopped, so the steps are repeated at most once for each type. */
  private synchronized void resumeQuickTypes(Attempt attempt, int step) {
    List<String> slow = attempt.stopping();
    if (attempt.equals(current)
        && attempt.step == step
        && attempt.haste != Haste.FINAL
        && !slow.isEmpty()) {
      attempt.slow.addAll(slow);
      attempt.stops.keySet().stream()
          .filter(type -> !attempt.slow.contains(type))
          .forEach(this::resume);
      attempt.stops.keySet().retainAll(attempt.slow);
    }
  }

  private synchronized void onOverdue(Attempt attempt) {
    attempt.haste = Haste.FINAL;
    advance(attempt);
  }

  /** The types hear of the leader after this call, and so after their last stop. */
  private synchronized void end() {
    Attempt attempt = current;
    current = null;
    if (attempt != null) {
      answer(attempt, false);
    }
  }

  private void resume(String type) {
    Objects.requireNonNull(types.get(type)).resume();
    workers.getOrDefault(type, () -> {}).run();
  }

  private static void answer(Attempt attempt, boolean haveAllStopped) {
    attempt.waiting.forEach(stopped -> stopped.complete(haveAllStopped));
    attempt.waiting.clear();
  }
}
