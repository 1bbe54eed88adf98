package io.troupe.sharding.internal.entity.testclock;

import static io.troupe.sharding.internal.entity.testclock.Restless.await;

import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.plugins.projection.Backlog;
import io.troupe.sharding.internal.node.plugins.projection.Layouts;
import io.troupe.sharding.internal.node.plugins.projection.Positions;
import io.troupe.sharding.internal.node.plugins.projection.ProjectionStates;
import io.troupe.sharding.internal.node.plugins.projection.Slot;
import io.troupe.sharding.internal.node.plugins.projection.StartedProjections;
import io.troupe.sharding.internal.proto.projection.Layout;
import io.troupe.sharding.internal.proto.projection.Position;
import io.troupe.sharding.internal.shard.client.Shards;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Judges the projections that the nodes have started. One is at rest when nothing waits behind its
 * stored offset, or when it is paused.
 */
final class ProjectionWatch {
  /** A worker is given up after five attempts at one offset. Each claims and releases it. */
  private static final int MAX_CHANGES_WHILE_FAILING = 10;

  /** A worker that cannot start changes nothing, and is given up after this real time. */
  private static final Duration MAX_TIME_UNCLAIMED = Duration.ofSeconds(5);

  /** The first sight of a position that has failed at an offset. */
  private record Failing(long sequence, long revision, long nanos) {}

  private final List<StartedProjections> started;
  private final Steps steps;
  private final Map<Slot, Failing> failing = new HashMap<>();

  ProjectionWatch(List<ActorSystem<?>> systems) {
    this.started = systems.stream().map(StartedProjections::get).toList();
    this.steps = Steps.of(systems.get(0));
  }

  /** Returns if no projection has work left. */
  void check(StoreNode reader) throws Restless {
    Positions positions = new Positions(new ProjectionStates(reader.shards(), reader.run()), steps);
    Shards shards = await(reader.shards().open());
    for (Slot slot : slots(new Layouts(positions))) {
      check(await(positions.read(slot)), shards);
    }
    for (StartedProjections.Run run : runs()) {
      if (run.isHandling().getAsBoolean()) {
        throw Restless.forNow("the %s still handles an envelope".formatted(run.slot()));
      }
    }
  }

  private List<StartedProjections.Run> runs() {
    return started.stream().flatMap(node -> node.runs().stream()).toList();
  }

  private Set<Slot> slots(Layouts layouts) throws Restless {
    Set<String> bySlices = new HashSet<>();
    Set<StartedProjections.Worker> unstarted = new HashSet<>();
    for (StartedProjections node : started) {
      bySlices.addAll(node.bySlices());
      unstarted.addAll(node.workers());
    }
    Set<Slot> slots = new LinkedHashSet<>();
    for (StartedProjections node : started) {
      Map<StartedProjections.Worker, Slot> known = node.slots();
      unstarted.removeAll(known.keySet());
      slots.addAll(known.values());
    }
    if (!unstarted.isEmpty()) {
      throw notStarted(unstarted.iterator().next().name());
    }
    for (String name : bySlices) {
      Layout layout = await(layouts.read(name));
      if (layout.getRanges() == 0 || layout.getNextRanges() != 0) {
        throw notStarted(name);
      }
      Layouts.slots(name, layout).forEach(slots::add);
    }
    runs().forEach(run -> slots.add(run.slot()));
    return slots;
  }

  private static Restless notStarted(String name) {
    return Restless.forNow("a worker of the projection %s has not started".formatted(name));
  }

  private void check(Positions.Read read, Shards shards) throws Restless {
    Position position = read.position();
    if (Positions.isHalted(position)) {
      return;
    } else if (position.getNode().isEmpty()) {
      throw notStarted(read.slot().name());
    }
    Optional<String> next = position.hasFeed() ? nextOf(position, shards) : Optional.empty();
    if (!position.getFailure().isEmpty() && (next.isPresent() || position.getOwner() == 0)) {
      throw failure(read, next);
    }
    failing.remove(read.slot());
    if (next.isPresent()) {
      throw Restless.forNow("the %s has not handled %s".formatted(read.slot(), next.get()));
    }
  }

  /** Names what waits first behind a position. */
  private static Optional<String> nextOf(Position position, Shards shards) throws Restless {
    Backlog backlog = await(Backlog.read(shards, position));
    while (backlog.count() == 0 && !backlog.isComplete()) {
      Position further = position.toBuilder().setSequence(backlog.firstOffset()).build();
      backlog = await(Backlog.read(shards, further));
    }
    return backlog.count() == 0
        ? Optional.empty()
        : backlog
            .first()
            .map(it -> "number %d of %s".formatted(it.getNumber(), it.getPersistenceId()))
            .or(() -> Optional.of("all envelopes"));
  }

  private Restless failure(Positions.Read read, Optional<String> next) {
    Position position = read.position();
    Failing now = new Failing(position.getSequence(), read.revision(), System.nanoTime());
    Failing first =
        failing.merge(
            read.slot(), now, (known, any) -> known.sequence() == now.sequence() ? known : now);
    String what =
        "the %s fails%s with %s: see the log"
            .formatted(read.slot(), next.map(it -> " at " + it).orElse(""), position.getFailure());
    boolean isUnclaimed =
        position.getOwner() == 0
            && now.revision() == first.revision()
            && now.nanos() - first.nanos() > MAX_TIME_UNCLAIMED.toNanos();
    return isUnclaimed || now.revision() - first.revision() >= MAX_CHANGES_WHILE_FAILING
        ? Restless.forGood(what)
        : Restless.forNow(what);
  }
}
