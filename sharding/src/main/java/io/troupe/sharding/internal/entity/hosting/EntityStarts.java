package io.troupe.sharding.internal.entity.hosting;

import io.troupe.sharding.internal.base.pekko.RecoveryListener;
import io.troupe.sharding.internal.entity.hosting.RememberedEntities.Ids;
import io.troupe.sharding.internal.node.BackgroundRecoveries;
import io.troupe.sharding.internal.node.BackgroundRecoveries.Start;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts entities without a message: those that the shard remembers, at most at the rate of {@code
 * entity-recovery-strategy}, and single ones after a delay. All start in the batches of {@link
 * BackgroundRecoveries}. An entity that a message has started meanwhile is left out, as it may have
 * been passivated since. Belongs to the {@link HostActor}.
 */
final class EntityStarts {
  private record Delayed(String entityId) {}

  private final HostTasks tasks;
  private final BackgroundRecoveries node;
  private final Supplier<CompletionStage<Boolean>> mayRun;
  private final Consumer<String> start;
  private final Set<String> delayed = new HashSet<>();

  /** The entities that wait only for a batch. */
  private final Set<String> due = new LinkedHashSet<>();

  private CompletableFuture<List<Start>> batch = CompletableFuture.completedFuture(List.of());
  private @Nullable Recovery recovery;

  /** Set while a batch is being started. */
  private @Nullable List<Start> starting;

  /**
   * @param mayRun has a quorum confirm that this node leads, with a lease
   * @param start starts an entity unless it runs, and then calls {@link #started}
   */
  EntityStarts(
      HostTasks tasks,
      BackgroundRecoveries node,
      Supplier<CompletionStage<Boolean>> mayRun,
      Consumer<String> start) {
    this.tasks = tasks;
    this.node = node;
    this.mayRun = mayRun;
    this.start = start;
  }

  /** Starts all entities that the shard remembers. Call it before any entity starts. */
  void startRemembered(RememberedEntities remembered, HostSettings.Rate rate) {
    recovery = new Recovery(remembered, rate);
    recovery.read(remembered::readFirst);
  }

  /** Starts an entity after a delay. */
  void startAfter(Duration delay, String entityId) {
    delayed.add(entityId);
    tasks.schedule(new Delayed(entityId), delay, () -> startIfDelayed(entityId));
  }

  private void startIfDelayed(String entityId) {
    if (delayed.remove(entityId)) {
      due.add(entityId);
      goOn();
    }
  }

  /** Notes that an entity has started, for whatever reason. */
  void started(String entityId) {
    delayed.remove(entityId);
    due.remove(entityId);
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

  /** Gives up starting an entity, because the shard has erased it. */
  void cancel(String entityId) {
    delayed.remove(entityId);
    due.remove(entityId);
    if (recovery != null) {
      recovery.unstarted.remove(entityId);
      recovery.erased.add(entityId);
    }
  }

  /** The host starts no further entities. */
  void end() {
    batch.complete(List.of());
  }

  private void goOn() {
    if (batch.isDone() && !due.isEmpty()) {
      batch = new CompletableFuture<>();
      tasks.whenDone(node.admit(batch), size -> startIfConfirmed(size.orElseThrow()));
    }
    if (recovery != null) {
      recovery.goOnIfStarted();
    }
  }

  /** A host that cannot confirm its lead leaves its turn to other hosts. */
  private void startIfConfirmed(int size) {
    tasks.whenDone(
        mayRun.get(),
        answer -> {
          if (answer.orElse(false)) {
            batch.complete(startBatch(size));
            goOn();
          } else {
            batch.complete(List.of());
            tasks.retry(this::goOn);
          }
        });
  }

  private List<Start> startBatch(int size) {
    List<Start> all = new ArrayList<>();
    starting = all;
    take(due, size).forEach(start);
    starting = null;
    return all;
  }

  private static List<String> take(Set<String> from, int count) {
    List<String> first = from.stream().limit(count).toList();
    first.forEach(from::remove);
    return first;
  }

  /** Reads the remembered entities page by page, and makes them due in portions. */
  private final class Recovery {
    private final RememberedEntities remembered;
    private final HostSettings.Rate rate;
    private final Set<String> started = new HashSet<>();
    private final Set<String> unstarted = new LinkedHashSet<>();

    /** Since the last page was asked for. If that has one of them, it may be out of date. */
    private final Set<String> erased = new HashSet<>();

    /** The entities of the last portion, from the first that may still be due. */
    private final Queue<String> portion = new ArrayDeque<>();

    private @Nullable Runnable afterPortion;

    private Recovery(RememberedEntities remembered, HostSettings.Rate rate) {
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
      addPortion(page);
    }

    private void addPortion(Ids page) {
      unstarted.removeIf(started::contains);
      portion.addAll(take(unstarted, rate.entities()));
      due.addAll(portion);
      if (!unstarted.isEmpty()) {
        afterPortion = () -> addPortion(page);
      } else if (page.isEnd()) {
        recovery = null;
      } else {
        String last = page.ids().get(page.ids().size() - 1);
        afterPortion = () -> read(() -> remembered.readAfter(last));
      }
      goOn();
    }

    private void goOnIfStarted() {
      while (!portion.isEmpty() && !due.contains(portion.element())) {
        portion.remove();
      }
      if (portion.isEmpty() && afterPortion != null) {
        tasks.schedule(this, rate.interval(), afterPortion);
        afterPortion = null;
      }
    }
  }
}
