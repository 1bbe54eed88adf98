package io.troupe.projection.internal;

import io.troupe.projection.internal.pekko.StoredProjection;
import io.troupe.projection.internal.pekko.UsersCode;
import io.troupe.sharding.spi.ProjectionSlot;
import io.troupe.sharding.spi.StoredProjections;
import io.troupe.sharding.spi.StoredProjections.Ranges;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.projection.Projection;
import org.apache.pekko.projection.ProjectionBehavior;
import org.apache.pekko.projection.ProjectionId;

/**
 * Runs some slice ranges of a projection as its children. A daemon process has a fixed number of
 * workers, and the number of ranges changes. So there are always {@link #COUNT} hosts, and each
 * runs the ranges whose number, divided by that, leaves its own.
 */
public final class RangeHost extends AbstractBehavior<RangeHost.Command> {
  public static final int COUNT = 16;
  public static final Command STOP = new Stop();

  private static final Duration LOOK_INTERVAL = Duration.ofSeconds(1);

  /** The messages of a host, none of which leaves its node. */
  public sealed interface Command
      extends org.apache.pekko.actor.NoSerializationVerificationNeeded {}

  /** The application's code that makes the projection of a range. */
  public interface Factory {
    Projection<?> create(ProjectionId id, int minSlice, int maxSlice);
  }

  /** The same for all hosts of a projection. */
  public record Setup(StoredProjections store, String name, int firstRanges, Factory factory) {}

  private record Stop() implements Command {}

  private record Look() implements Command {}

  private record Found(Ranges ranges) implements Command {}

  private record NotRead(Throwable failure) implements Command {}

  private record Ended(Part part) implements Command {}

  /** Ranges that were erased and made anew may have the same generation, and another count. */
  private record Part(long generation, int count, int range) {}

  private final Setup setup;
  private final int number;
  private final TimerScheduler<Command> timers;
  private final Map<Part, ActorRef<ProjectionBehavior.Command>> children = new LinkedHashMap<>();
  private final Set<Part> unstarted = new HashSet<>();
  private long generation;
  private int count;
  private boolean isStopping;

  private RangeHost(
      ActorContext<Command> context, TimerScheduler<Command> timers, Setup setup, int number) {
    super(context);
    this.setup = setup;
    this.number = number;
    this.timers = timers;
    look();
  }

  public static Behavior<Command> create(Setup setup, int number) {
    return Behaviors.setup(
        context -> Behaviors.withTimers(timers -> new RangeHost(context, timers, setup, number)));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onMessage(Look.class, look -> look())
        .onMessage(Found.class, found -> run(found.ranges()))
        .onMessage(NotRead.class, this::onNotRead)
        .onMessage(Ended.class, this::onEnded)
        .onMessage(Stop.class, stop -> stop())
        .build();
  }

  /** The first host also completes a change of the ranges whose caller has died. */
  private Behavior<Command> look() {
    getContext()
        .pipeToSelf(
            setup
                .store()
                .ranges(setup.name(), setup.firstRanges())
                .thenCompose(
                    it -> number == 0 ? it.completed() : CompletableFuture.completedStage(it)),
            (ranges, failure) -> failure == null ? new Found(ranges) : new NotRead(failure));
    return this;
  }

  private Behavior<Command> onNotRead(NotRead notRead) {
    if (number == 0) {
      getContext()
          .getLog()
          .warn(
              "The ranges of the projection {} could not be read, and are read again: {}",
              setup.name(),
              notRead.failure().getMessage());
    }
    timers.startSingleTimer(new Look(), LOOK_INTERVAL);
    return this;
  }

  private Behavior<Command> run(Ranges ranges) {
    if (isStopping) {
      return this;
    }
    if (ranges.generation() != generation || ranges.count() != count) {
      count = ranges.count();
      generation = ranges.generation();
      stopChildren();
      unstarted.clear();
    }
    for (int range = number; range < ranges.count(); range += COUNT) {
      Part part = new Part(generation, count, range);
      if (!children.containsKey(part)) {
        tryToStart(ranges, part);
      }
    }
    timers.startSingleTimer(new Look(), LOOK_INTERVAL);
    return this;
  }

  /** A range that cannot start is listed as failing, and leaves the host's other ranges alone. */
  private void tryToStart(Ranges ranges, Part part) {
    try {
      children.put(part, start(ranges, part));
      unstarted.remove(part);
    } catch (Exception failure) { // Scala code throws checked exceptions, too
      ProjectionSlot slot = ranges.slot(part.range());
      slot.fail(failure);
      if (unstarted.add(part)) {
        getContext()
            .getLog()
            .error("The {} cannot be made, which is tried again each second", slot, failure);
      }
    }
  }

  private ActorRef<ProjectionBehavior.Command> start(Ranges ranges, Part part) {
    ProjectionSlot slot = ranges.slot(part.range());
    ProjectionId id = ProjectionId.of(setup.name(), slot.key());
    int min = ranges.firstSlice(part.range());
    int max = ranges.firstSlice(part.range() + 1) - 1;
    StoredProjection<?, ?> projection =
        StoredProjection.require(UsersCode.call(() -> setup.factory().create(id, min, max)));
    ActorRef<ProjectionBehavior.Command> child =
        getContext()
            .spawnAnonymous(ProjectionBehavior.create(projection.asRange(id, min, max, slot)));
    getContext().watchWith(child, new Ended(part));
    return child;
  }

  private Behavior<Command> onEnded(Ended ended) {
    children.remove(ended.part());
    return isStopping && children.isEmpty() ? Behaviors.stopped() : this;
  }

  private Behavior<Command> stop() {
    isStopping = true;
    stopChildren();
    return children.isEmpty() ? Behaviors.stopped() : this;
  }

  private void stopChildren() {
    children.values().forEach(child -> child.tell(ProjectionBehavior.stopMessage()));
  }
}
