package io.troupe.sharding.internal.node.plugins.projection;

import io.troupe.actors.spi.Stages;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.OwnStates;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.proto.projection.Import;
import io.troupe.sharding.internal.proto.projection.Position;
import io.troupe.sharding.internal.shard.client.Shard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The positions of all workers. Each change names the revision that it replaces, so no change is
 * lost, and a worker that is no longer a position's owner cannot move it. Thread-safe.
 */
public record Positions(ProjectionStates states, Steps steps) {
  static final int MAX_ATTEMPTS = 100;

  /** A worker has so long to store its offset and to leave, before it is shut out. */
  private static final Duration TIME_TO_LEAVE = Duration.ofSeconds(5);

  private static final Duration LOOK_AGAIN = Duration.ofMillis(100);

  /** A position as it was at a revision of its state. */
  public record Read(Slot slot, long revision, Position stored) {
    public Position position() {
      return slot.current(stored);
    }
  }

  /** Returns whether no worker may run at a position. */
  public static boolean isHalted(Position position) {
    return position.getIsPaused()
        || position.getIsRetired()
        || position.getImportStep() != Import.NO_IMPORT;
  }

  public CompletionStage<Read> read(Slot slot) {
    return states
        .read(slot.id())
        .thenApply(state ->
            new Read(slot, state.getRevision(), ProjectionStates.positionIn(slot.id(), state)));
  }

  /** Changes a position. The function runs again if another change was faster. */
  public CompletionStage<Read> update(Slot slot, UnaryOperator<Position> change) {
    return read(slot).thenCompose(read -> update(read, change));
  }

  /** Changes a position that probably is still as it was read. */
  public CompletionStage<Read> update(Read known, UnaryOperator<Position> change) {
    return update(known, change, MAX_ATTEMPTS);
  }

  private CompletionStage<Read> update(Read known, UnaryOperator<Position> change, int attempts) {
    Slot slot = known.slot();
    if (slot.isOutdatedBy(known.stored())) {
      return CompletableFuture.completedStage(known);
    }
    Position next =
        change.apply(known.position()).toBuilder().setVersion(ProjectionStates.VERSION).build();
    if (next.equals(known.stored())) {
      return CompletableFuture.completedStage(known);
    } else if (attempts == 0) {
      throw new IllegalStateException("others keep changing the " + slot + ": try again");
    }
    return states
        .replace(slot.id(), known.revision(), next)
        .thenCompose(isDone ->
            isDone
                ? CompletableFuture.completedStage(new Read(slot, known.revision() + 1, next))
                : read(slot).thenCompose(read -> update(read, change, attempts - 1)));
  }

  /**
   * Removes a position that meets a condition, unless it changes meanwhile. Returns whether it has.
   */
  public CompletionStage<Boolean> removeIf(Slot slot, Predicate<Position> condition) {
    return read(slot)
        .thenCompose(read ->
            condition.test(read.stored())
                ? states.delete(slot.id(), read.revision())
                : CompletableFuture.completedStage(false));
  }

  /**
   * Makes a change that halts a position, and completes when it has no owner any more. So the owner
   * can store how far it has come.
   */
  public CompletionStage<Read> halt(Slot slot, UnaryOperator<Position> change) {
    return update(slot, change)
        .thenCompose(read -> awaitLeaving(read, steps.nowNanos() + TIME_TO_LEAVE.toNanos()));
  }

  private CompletionStage<Read> awaitLeaving(Read read, long deadlineNanos) {
    if (read.position().getOwner() == 0 || !isHalted(read.position())) {
      return CompletableFuture.completedStage(read);
    } else if (steps.nowNanos() - deadlineNanos >= 0) {
      return update(read, it -> isHalted(it) ? it.toBuilder().clearOwner().build() : it);
    }
    return steps
        .pause(LOOK_AGAIN)
        .thenCompose(paused -> read(read.slot()))
        .thenCompose(again -> awaitLeaving(again, deadlineNanos));
  }

  /**
   * Returns the positions that are not retired, by name and key.
   *
   * @param name of one projection; empty for all
   */
  public CompletionStage<List<Read>> list(Optional<String> name) {
    return list(name, _ -> true, /* mayBeStale= */ false).thenApply(Positions::withoutRetired);
  }

  /** Returns whether the store has a position or a layout. Each shard must answer. */
  public CompletionStage<Boolean> hasAny() {
    return ids(OwnStates.PROJECTIONS, _ -> true, /* mayBeStale= */ false)
        .thenApply(ids -> !ids.isEmpty());
  }

  /** Returns all positions of a projection, also the retired ones. */
  CompletionStage<List<Read>> listWithRetired(String name) {
    return list(Optional.of(name), any -> true, /* mayBeStale= */ false);
  }

  /** Returns the positions in the shards that this node leads. It wakes no shard that has none. */
  public CompletionStage<List<Read>> listLed() {
    Optional<NodeId> self = Optional.of(states.run().self());
    return list(Optional.empty(), shard -> shard.leader().equals(self), /* mayBeStale= */ true)
        .thenApply(Positions::withoutRetired);
  }

  private static List<Read> withoutRetired(List<Read> all) {
    return all.stream().filter(it -> !it.position().getIsRetired()).toList();
  }

  private CompletionStage<List<Read>> list(
      Optional<String> name, Predicate<Shard> which, boolean mayBeStale) {
    String prefix = OwnStates.PROJECTIONS + name.map(it -> Slot.requireName(it) + "|").orElse("");
    return ids(prefix, which, mayBeStale)
        .thenCompose(ids ->
            Stages.all(
                ids.stream()
                    .flatMap(id -> Slot.ofId(id).stream())
                    .sorted(
                        Comparator.comparing(Slot::name)
                            .thenComparingInt(slot -> slot.key().length())
                            .thenComparing(Slot::key))
                    .map(this::read)));
  }

  /** Returns the persistence ids of positions and layouts that begin with a prefix. */
  CompletionStage<List<String>> ids(String prefix, Predicate<Shard> which, boolean mayBeStale) {
    return states
        .access()
        .open()
        .thenCompose(shards ->
            Stages.all(
                shards.all().stream()
                    .filter(which)
                    .map(it ->
                        ProjectionStates.ids(it, mayBeStale, prefix, prefix, new ArrayList<>()))))
        .thenApply(ids -> ids.stream().flatMap(List::stream).toList());
  }
}
