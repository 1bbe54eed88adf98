package io.troupe.sharding.internal.entity.hosting;

import io.troupe.sharding.internal.entity.hosting.RememberedEntities.Ids;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts entities without a message: those that the shard remembers, at the rate of {@code
 * entity-recovery-strategy}, and single ones after a delay. An entity that a message has started
 * meanwhile is left out, as it may have been passivated since. Belongs to the {@link HostActor}.
 */
final class EntityStarts {
  private record Delayed(String entityId) {}

  private final HostTasks tasks;
  private final Supplier<CompletionStage<Boolean>> mayRun;
  private final Consumer<String> start;
  private final Set<String> delayed = new HashSet<>();
  private @Nullable Recovery recovery;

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
  void startRemembered(RememberedEntities remembered, HostSettings.Rate rate) {
    recovery = new Recovery(remembered, rate);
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
    private final Set<String> started = new HashSet<>();
    private final Set<String> unstarted = new LinkedHashSet<>();

    /** Since the last page was asked for. If that has one of them, it may be out of date. */
    private final Set<String> erased = new HashSet<>();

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
      startBatch(page);
    }

    private void startBatch(Ids page) {
      whenConfirmed(
          () -> {
            takeBatch().forEach(start);
            if (!unstarted.isEmpty()) {
              tasks.schedule(this, rate.interval(), () -> startBatch(page));
            } else if (page.isEnd()) {
              recovery = null;
            } else {
              String last = page.ids().get(page.ids().size() - 1);
              tasks.schedule(this, rate.interval(), () -> read(() -> remembered.readAfter(last)));
            }
          });
    }

    private Collection<String> takeBatch() {
      unstarted.removeIf(started::contains);
      List<String> batch = unstarted.stream().limit(rate.entities()).toList();
      batch.forEach(unstarted::remove);
      return batch;
    }
  }
}
