package io.troupe.sharding.spi;

import io.troupe.sharding.internal.base.EntitySettings;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.entity.daemon.DaemonProcess;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.node.plugins.projection.Backlog;
import io.troupe.sharding.internal.node.plugins.projection.Layouts;
import io.troupe.sharding.internal.node.plugins.projection.Positions;
import io.troupe.sharding.internal.node.plugins.projection.ProjectionStates;
import io.troupe.sharding.internal.node.plugins.projection.ResetCheck;
import io.troupe.sharding.internal.node.plugins.projection.Slot;
import io.troupe.sharding.internal.node.plugins.projection.StartedProjections;
import io.troupe.sharding.internal.node.plugins.projection.StoredOffsets;
import io.troupe.sharding.internal.node.plugins.projection.UnknownTypes;
import io.troupe.sharding.internal.proto.projection.Import;
import io.troupe.sharding.internal.proto.projection.Layout;
import io.troupe.sharding.internal.proto.projection.Position;
import io.troupe.sharding.spi.ProjectionStatus.Lag;
import io.troupe.sharding.spi.ProjectionStatus.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.typed.ShardedDaemonProcessSettings;

/**
 * The store's side of projections, for {@code troupe-projection} and for operators' tools. It needs
 * no class of Pekko Projections. Results complete on an internal thread. A wrong name, key or
 * number throws an {@link IllegalArgumentException}. Thread-safe.
 */
public final class StoredProjections {
  /** The lags that are not read within this time stay unknown. */
  private static final Duration MAX_TIME_FOR_LAGS = Duration.ofSeconds(5);

  /** After so long, only the first few items of a backlog are counted. */
  private static final Duration MAX_TIME_FOR_COUNTS = Duration.ofSeconds(2);

  private final ActorSystem<?> system;
  private final StoreNode node;
  private final Positions positions;
  private final Layouts layouts;
  private final StartedProjections started;
  private final UnknownTypes types;
  private final ResetCheck resets;

  /** Starts the store of {@code system} if need be. */
  public StoredProjections(ActorSystem<?> system) {
    this.system = system;
    this.node = StoreNode.get(system);
    this.positions =
        new Positions(new ProjectionStates(node.shards(), node.run()), Steps.of(system));
    this.layouts = new Layouts(positions);
    this.started = StartedProjections.get(system);
    this.types = UnknownTypes.get(system);
    this.resets =
        new ResetCheck(positions, EntitySettings.read(system.settings().config()).keyRetention());
  }

  /** The slice ranges of a projection, at one moment. */
  public final class Ranges {
    private final String name;
    private final Layout layout;

    private Ranges(String name, Layout layout) {
      this.name = name;
      this.layout = layout;
    }

    public int count() {
      return layout.getRanges();
    }

    /** Returns a number that grows with each change of the ranges. */
    public long generation() {
      return layout.getGeneration();
    }

    /** Returns the first slice of a range; 1,024 for the range after the last. */
    public int firstSlice(int range) {
      return Layouts.firstSlice(layout, range);
    }

    public ProjectionSlot slot(int range) {
      return new ProjectionSlot(positions, types, resets, Layouts.slot(name, layout, range));
    }

    /** Completes a change of the ranges that has begun, as its caller may have died. */
    public CompletionStage<Ranges> completed() {
      return layouts.complete(name, layout).thenApply(next -> new Ranges(name, next));
    }
  }

  /** Checks a number of slice ranges. */
  public static void requireRanges(int ranges) {
    Layouts.requireRanges(ranges);
  }

  /** Returns whether the shards take requests: they are placed, and wait for no restore. */
  public boolean isOpen() {
    return node.shards().open().toCompletableFuture().isDone();
  }

  /** Starts a daemon process whose workers do not wait for their predecessors. */
  public <T> void startWorkers(
      Class<T> messages, String name, int count, IntFunction<Behavior<T>> worker, T stopMessage) {
    new DaemonProcess<>(
            messages,
            name,
            count,
            worker,
            ShardedDaemonProcessSettings.create(system),
            Optional.of(stopMessage),
            Optional.empty())
        .startWithQuickTakeover(system);
  }

  /** Returns whether the time of day is a test's, which waits for the projections noted here. */
  public boolean hasTestClock() {
    return node.run().hasTestClock();
  }

  /** Notes that a projection has a worker for each of its slice ranges. */
  public void noteRanges(String name) {
    started.addBySlices(name);
  }

  /** Notes that a projection has a fixed number of workers. */
  public void noteWorkers(String name, int count) {
    for (int number = 0; number < count; number++) {
      started.add(new StartedProjections.Worker(name, number));
    }
  }

  /** Notes the slot of one of those workers, when it starts on this node. */
  public void noteWorker(String name, int number, ProjectionSlot slot) {
    started.put(new StartedProjections.Worker(name, number), slot.slot());
  }

  /**
   * Notes that a projection runs on this node, until the result is called.
   *
   * @param isHandling whether an envelope is not handled yet, although its offset may be stored
   */
  public Runnable noteRun(ProjectionSlot slot, BooleanSupplier isHandling) {
    return started.add(new StartedProjections.Run(slot.slot(), isHandling));
  }

  public ProjectionSlot slot(String name, String key) {
    return new ProjectionSlot(positions, types, resets, new Slot(name, key));
  }

  /**
   * Returns the slots of a projection: all its ranges, whether their workers have started or not,
   * and any other that the store has. A change of the ranges is completed first.
   */
  public CompletionStage<List<ProjectionSlot>> slots(String name) {
    return layouts
        .readSettled(name)
        .thenCompose(layout ->
            positions.list(Optional.of(name)).thenApply(stored -> slots(name, layout, stored)));
  }

  private List<ProjectionSlot> slots(String name, Layout layout, List<Positions.Read> stored) {
    Map<String, Slot> byKey = new LinkedHashMap<>();
    Stream.concat(Layouts.slots(name, layout), stored.stream().map(Positions.Read::slot))
        .forEach(slot -> byKey.putIfAbsent(slot.key(), slot));
    return byKey.values().stream()
        .map(slot -> new ProjectionSlot(positions, types, resets, slot))
        .toList();
  }

  /** Returns the ranges of a projection, which are {@code ifNew} if it has had none. */
  public CompletionStage<Ranges> ranges(String name, int ifNew) {
    return layouts.readOrCreate(name, ifNew).thenApply(layout -> new Ranges(name, layout));
  }

  /**
   * Fails with an {@link UnsupportedOperationException} if the projection cannot be divided anew.
   */
  public CompletionStage<Done> changeRanges(String name, int ranges) {
    return layouts.change(name, ranges).thenApply(layout -> Done.getInstance());
  }

  /** Returns all projections, by name and key. It reads a page of each shard for each of them. */
  public CompletionStage<List<ProjectionStatus>> statusOfAll() {
    return positions.list(Optional.empty()).thenCompose(this::withLags);
  }

  /** Returns the projections whose offsets are in the shards that this node leads. */
  public CompletionStage<List<ProjectionStatus>> statusOfLed() {
    return positions.listLed().thenCompose(this::withLags);
  }

  /** Takes one after the other, so that the pages of only one are in memory. */
  private CompletionStage<List<ProjectionStatus>> withLags(List<Positions.Read> all) {
    Steps steps = positions.steps();
    long deadlineNanos = steps.nowNanos() + MAX_TIME_FOR_LAGS.toNanos();
    List<ProjectionStatus> found = new ArrayList<>();
    long countsUntilNanos = steps.nowNanos() + MAX_TIME_FOR_COUNTS.toNanos();
    Iterator<Positions.Read> left = all.iterator();
    return steps
        .repeat(() -> {
          if (!left.hasNext()) {
            return CompletableFuture.completedStage(false);
          }
          Positions.Read read = left.next();
          return backlog(
                  read.position(),
                  Duration.ofNanos(deadlineNanos - steps.nowNanos()),
                  () -> steps.nowNanos() - countsUntilNanos < 0)
              .thenApply(backlog -> found.add(status(read, backlog)));
        })
        .thenApply(end -> List.copyOf(found));
  }

  private CompletionStage<Optional<Backlog>> backlog(
      Position position, Duration limit, BooleanSupplier countsOn) {
    if (!position.hasFeed() || limit.isNegative()) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    CompletableFuture<Optional<Backlog>> backlog =
        node.shards()
            .open()
            .thenCompose(shards -> Backlog.read(shards, position, countsOn))
            .handle((read, failure) -> Optional.ofNullable(read))
            .toCompletableFuture();
    return positions
        .steps()
        .atMost(limit, backlog)
        .thenApply(waited -> backlog.getNow(Optional.empty()));
  }

  private Optional<Lag> lagOf(Backlog backlog) {
    long ageMillis = Math.max(0, node.run().currentMillis() - backlog.oldestMillis());
    return backlog.count() == 0 && !backlog.isComplete()
        ? Optional.empty()
        : Optional.of(
            new Lag(backlog.count(), !backlog.isComplete(), Duration.ofMillis(ageMillis)));
  }

  private ProjectionStatus status(Positions.Read read, Optional<Backlog> backlog) {
    Optional<Lag> lag = backlog.flatMap(this::lagOf);
    Position position = read.position();
    State state = stateOf(position, lag.filter(it -> it.waiting() == 0).isPresent());
    return new ProjectionStatus(
        read.slot().name(),
        read.slot().key(),
        state,
        StoredOffsets.of(position),
        Optional.of(position.getNode()).filter(it -> !it.isEmpty()),
        Optional.of(position.getFailure()).filter(it -> state == State.FAILING),
        lag,
        backlog
            .flatMap(Backlog::first)
            .filter(it -> state == State.FAILING)
            .map(it ->
                new ProjectionStatus.Next(it.getPersistenceId(), it.getNumber(), it.getOffset())));
  }

  private static State stateOf(Position position, boolean hasCaughtUp) {
    if (position.getImportStep() != Import.NO_IMPORT) {
      return State.IMPORTING;
    } else if (position.getIsPaused()) {
      return State.PAUSED;
    } else if (!position.getFailure().isEmpty() && !(hasCaughtUp && position.getOwner() != 0)) {
      return State.FAILING;
    }
    return position.getOwner() == 0 ? State.STOPPED : State.RUNNING;
  }
}
