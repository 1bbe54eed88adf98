package io.troupe.sharding.internal.entity.hosting;

import io.troupe.sharding.internal.entity.hosting.RememberedEntities.Ids;
import io.troupe.sharding.internal.node.BackgroundRecoveries;
import io.troupe.sharding.internal.node.BackgroundRecoveries.Start;
import io.troupe.sharding.internal.pekko.RecoveryListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts entities without a message: those that the shard remembers, as {@link
 * BackgroundRecoveries} and at most at the rate of {@code entity-recovery-strategy}, and single
 * ones after a delay. An entity that a message has started meanwhile is left out, as it may have
 * been passivated since. Belongs to the {@link HostActor}.
 */
final class EntityStarts {
  private record Delayed(String entityId) {}

  private final HostTasks tasks;
  private final Supplier<CompletionStage<Boolean>> mayRun;
  private final Consumer<String> start;
  private final Set<String> delayed = new HashSet<>();
  private @Nullable Recovery recovery;

  /** Set while a batch of remembered entities is being started. */
  private @Nullable List<Start> starting;

  /**
   * @param mayRun has a quorum confirm that this node leads, with a lease
   * @param start starts an entity unless it runs, and then calls {@link #started}
   */
  EntityStarts(HostTasks tasks, Supplier<CompletionStage<Boolean>> mayRun, Consumer<String> start) {
    this.tasks = tasks;
    this.mayRun = mayRun;
    this.start = start;
  }

  /** Starts all entities that the shard remembers. Call it before any entity starts. */
  void startRemembered(
      RememberedEntities remembered, HostSettings.Rate rate, BackgroundRecoveries node) {
    recovery = new Recovery(remembered, rate, node);
    recovery.read(remembered::readFirst);
  }

  /** Starts an entity after a delay. */
  void startAfter(Duration delay, String entityId) {
    delayed.add(entityId);
    tasks.schedule(
        new Delayed(entityId), delay, () -> whenConfirmed(() -> startIfDelayed(entityId)));
  }

  private void startIfDelayed(String entityId) {
    if (delayed.remove(entityId)) {
      start.accept(entityId);
    }
  }

  /** Notes that an entity has started, for whatever reason. */
  void started(String entityId) {
    delayed.remove(entityId);
    if (recovery != null) {
      recovery.started.add(entityId);
    }
  }

  /** Returns the listener for an entity that starts, which passes all outcomes on to another. */
  RecoveryListener watch(RecoveryListener next) {
    if (starting == null) {
      return next;
    }
    FirstRecovery first = new FirstRecovery(next);
    starting.add(first);
    return first;
  }

  /** The host starts no further entities. */
  void end() {
    if (recovery != null) {
      recovery.batch.complete(List.of());
    }
  }

  /** Gives up starting an entity, because the shard has erased it. */
  void cancel(String entityId) {
    delayed.remove(entityId);
    if (recovery != null) {
      recovery.unstarted.remove(entityId);
      recovery.erased.add(entityId);
    }
  }

  private void whenConfirmed(Runnable task) {
    tasks.whenDone(
        mayRun.get(),
        answer -> {
          if (answer.orElse(false)) {
            task.run();
          } else {
            tasks.retry(() -> whenConfirmed(task));
          }
        });
  }

  /** Reads the remembered entities page by page, and starts them. */
  private final class Recovery {
    private final RememberedEntities remembered;
    private final HostSettings.Rate rate;
    private final BackgroundRecoveries node;
    private final Set<String> started = new HashSet<>();
    private final Set<String> unstarted = new LinkedHashSet<>();

    /** Since the last page was asked for. If that has one of them, it may be out of date. */
    private final Set<String> erased = new HashSet<>();

    private CompletableFuture<List<Start>> batch = new CompletableFuture<>();
    private int startsInInterval;

    private Recovery(
        RememberedEntities remembered, HostSettings.Rate rate, BackgroundRecoveries node) {
      this.node = node;
      this.remembered = remembered;
      this.rate = rate;
    }

    private void read(Supplier<CompletionStage<Ids>> request) {
      erased.clear();
      tasks.whenDone(
          request.get(),
          answer ->
              answer
                  .filter(page -> page.ids().stream().noneMatch(erased::contains))
                  .ifPresentOrElse(this::onPage, () -> tasks.retry(() -> read(request))));
    }

    private void onPage(Ids page) {
      unstarted.addAll(page.ids());
      goOn(page);
    }

    private void goOn(Ids page) {
      if (unstarted.isEmpty() && page.isEnd()) {
        recovery = null;
      } else if (startsInInterval >= rate.entities()) {
        startsInInterval = 0;
        tasks.schedule(this, rate.interval(), () -> goOn(page));
      } else if (unstarted.isEmpty()) {
        read(() -> remembered.readAfter(page.ids().get(page.ids().size() - 1)));
      } else {
        batch = new CompletableFuture<>();
        tasks.whenDone(node.admit(batch), size -> startIfConfirmed(size.orElseThrow(), page));
      }
    }

    /** A host that cannot confirm its lead leaves its turn to other hosts. */
    private void startIfConfirmed(int size, Ids page) {
      tasks.whenDone(
          mayRun.get(),
          answer -> {
            if (answer.orElse(false)) {
              batch.complete(startBatch(size));
              goOn(page);
            } else {
              batch.complete(List.of());
              tasks.retry(() -> goOn(page));
            }
          });
    }

    private List<Start> startBatch(int size) {
      List<Start> all = new ArrayList<>();
      starting = all;
      while (all.size() < size && startsInInterval < rate.entities() && !unstarted.isEmpty()) {
        String entityId = unstarted.iterator().next();
        unstarted.remove(entityId);
        if (!started.contains(entityId)) {
          start.accept(entityId);
          startsInInterval++;
        }
        started.remove(entityId); // no later page has it
      }
      starting = null;
      return all;
    }
  }
}
