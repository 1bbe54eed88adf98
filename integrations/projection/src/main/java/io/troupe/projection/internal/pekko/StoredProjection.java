package io.troupe.projection.internal.pekko;

import io.troupe.sharding.spi.ProjectionFeed;
import io.troupe.sharding.spi.ProjectionSlot;
import io.troupe.sharding.spi.StoredProjections;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.projection.HandlerRecoveryStrategy;
import org.apache.pekko.projection.Projection;
import org.apache.pekko.projection.ProjectionContext;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.RunningProjection;
import org.apache.pekko.projection.StatusObserver;
import org.apache.pekko.projection.StrictRecoveryStrategy;
import org.apache.pekko.projection.internal.ActorHandlerInit;
import org.apache.pekko.projection.internal.AtLeastOnce;
import org.apache.pekko.projection.internal.AtMostOnce;
import org.apache.pekko.projection.internal.FlowHandlerStrategy;
import org.apache.pekko.projection.internal.GroupedHandlerStrategy;
import org.apache.pekko.projection.internal.HandlerAdapter;
import org.apache.pekko.projection.internal.HandlerStrategy;
import org.apache.pekko.projection.internal.InternalProjection;
import org.apache.pekko.projection.internal.NoopStatusObserver$;
import org.apache.pekko.projection.internal.OffsetStrategy;
import org.apache.pekko.projection.internal.ProjectionSettings;
import org.apache.pekko.projection.internal.SingleHandlerStrategy;
import org.apache.pekko.projection.internal.SourceProviderAdapter;
import org.apache.pekko.projection.scaladsl.AtLeastOnceFlowProjection;
import org.apache.pekko.projection.scaladsl.AtLeastOnceProjection;
import org.apache.pekko.projection.scaladsl.AtMostOnceProjection;
import org.apache.pekko.projection.scaladsl.GroupedProjection;
import org.apache.pekko.projection.scaladsl.Handler;
import org.apache.pekko.projection.scaladsl.SourceProvider;
import org.apache.pekko.stream.RestartSettings;
import org.apache.pekko.stream.scaladsl.FlowWithContext;
import org.apache.pekko.stream.scaladsl.Source;
import org.jspecify.annotations.Nullable;
import scala.Function0;
import scala.Option;
import scala.collection.immutable.Seq;
import scala.concurrent.Future;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.DurationConverters;

/**
 * Every kind of projection, in both of Pekko's APIs. Pekko Projections has no public interface for
 * offset stores. Each {@code with} returns a copy, and an instance never changes once it is
 * returned.
 */
public final class StoredProjection<O, E>
    implements AtLeastOnceProjection<O, E>,
        GroupedProjection<O, E>,
        AtMostOnceProjection<O, E>,
        AtLeastOnceFlowProjection<O, E>,
        org.apache.pekko.projection.javadsl.AtLeastOnceProjection<O, E>,
        org.apache.pekko.projection.javadsl.GroupedProjection<O, E>,
        org.apache.pekko.projection.javadsl.AtMostOnceProjection<O, E>,
        org.apache.pekko.projection.javadsl.AtLeastOnceFlowProjection<O, E>,
        InternalProjection {
  private static final OffsetStrategy AT_LEAST_ONCE =
      new AtLeastOnce(Option.empty(), Option.empty(), Option.empty());
  private static final OffsetStrategy AFTER_EACH_GROUP =
      new AtLeastOnce(Option.apply(1), Option.apply(FiniteDuration.fromNanos(0)), Option.empty());
  private static final OffsetStrategy AT_MOST_ONCE = new AtMostOnce(Option.empty());

  private static final Duration MOMENT = Duration.ofMillis(10);

  private final ProjectionId id;
  private final SourceProvider<O, E> source;
  private @Nullable ProjectionFeed feed;
  private OffsetStrategy offsets;
  private HandlerStrategy handler;
  private StatusObserver<E> observer;
  private @Nullable RestartSettings backoff;

  /** The slot of a slice range. Any other projection has the slot of its id. */
  private @Nullable ProjectionSlot slot;

  @SuppressWarnings("unchecked") // the observer that does nothing takes any envelope
  private StoredProjection(
      ProjectionId id,
      SourceProvider<O, E> source,
      OffsetStrategy offsets,
      HandlerStrategy handler) {
    this.id = id;
    this.source = source;
    this.feed = Feeds.of(source).orElse(null);
    this.offsets = offsets;
    this.handler = handler;
    this.observer = (StatusObserver<E>) (StatusObserver<?>) NoopStatusObserver$.MODULE$;
  }

  public static <O, E> StoredProjection<O, E> atLeastOnce(
      ProjectionId id, SourceProvider<O, E> source, Function0<Handler<E>> handler) {
    return new StoredProjection<>(id, source, AT_LEAST_ONCE, new SingleHandlerStrategy<>(handler));
  }

  public static <O, E> StoredProjection<O, E> atLeastOnce(
      ProjectionId id,
      org.apache.pekko.projection.javadsl.SourceProvider<O, E> source,
      Supplier<org.apache.pekko.projection.javadsl.Handler<E>> handler) {
    return atLeastOnce(id, new SourceProviderAdapter<>(source), asScala(handler)).reading(source);
  }

  public static <O, E> StoredProjection<O, E> groupedWithin(
      ProjectionId id, SourceProvider<O, E> source, Function0<Handler<Seq<E>>> handler) {
    return new StoredProjection<>(
        id,
        source,
        AFTER_EACH_GROUP,
        new GroupedHandlerStrategy<>(handler, Option.empty(), Option.empty()));
  }

  public static <O, E> StoredProjection<O, E> groupedWithin(
      ProjectionId id,
      org.apache.pekko.projection.javadsl.SourceProvider<O, E> source,
      Supplier<org.apache.pekko.projection.javadsl.Handler<List<E>>> handler) {
    Function0<Handler<Seq<E>>> adapted =
        () -> new JavaGroups<>(HandlerAdapter.apply(handler.get()));
    return groupedWithin(id, new SourceProviderAdapter<>(source), adapted).reading(source);
  }

  public static <O, E> StoredProjection<O, E> atMostOnce(
      ProjectionId id, SourceProvider<O, E> source, Function0<Handler<E>> handler) {
    return new StoredProjection<>(id, source, AT_MOST_ONCE, new SingleHandlerStrategy<>(handler));
  }

  public static <O, E> StoredProjection<O, E> atMostOnce(
      ProjectionId id,
      org.apache.pekko.projection.javadsl.SourceProvider<O, E> source,
      Supplier<org.apache.pekko.projection.javadsl.Handler<E>> handler) {
    return atMostOnce(id, new SourceProviderAdapter<>(source), asScala(handler)).reading(source);
  }

  public static <O, E> StoredProjection<O, E> atLeastOnceFlow(
      ProjectionId id,
      SourceProvider<O, E> source,
      FlowWithContext<E, ProjectionContext, Done, ProjectionContext, ?> flow) {
    return new StoredProjection<>(id, source, AT_LEAST_ONCE, new FlowHandlerStrategy<>(flow));
  }

  public static <O, E> StoredProjection<O, E> atLeastOnceFlow(
      ProjectionId id,
      org.apache.pekko.projection.javadsl.SourceProvider<O, E> source,
      org.apache.pekko.stream.javadsl.FlowWithContext<
              E, ProjectionContext, Done, ProjectionContext, ?>
          flow) {
    return atLeastOnceFlow(id, new SourceProviderAdapter<>(source), flow.asScala()).reading(source);
  }

  private static <E> Function0<Handler<E>> asScala(
      Supplier<org.apache.pekko.projection.javadsl.Handler<E>> handler) {
    return () -> HandlerAdapter.apply(handler.get());
  }

  private StoredProjection<O, E> reading(Object provider) {
    return with(copy -> copy.feed = Feeds.of(provider).orElse(null));
  }

  /**
   * Returns a projection as one of this class.
   *
   * @throws IllegalArgumentException if it has another offset store
   */
  public static StoredProjection<?, ?> require(Projection<?> projection) {
    if (projection instanceof StoredProjection<?, ?> stored) {
      return stored;
    }
    throw new IllegalArgumentException(
        ("%s does not store its offset in Troupe: make it with ReplicatedProjection, or run it with"
                + " ReplicatedDaemonProcess")
            .formatted(projection.projectionId()));
  }

  /**
   * Returns this projection as that of a slice range.
   *
   * @throws IllegalArgumentException if it has another id, or reads other slices
   */
  public StoredProjection<O, E> asRange(ProjectionId wanted, int min, int max, ProjectionSlot own) {
    if (!id.equals(wanted)
        || (feed != null && (feed.isByTag() || feed.minSlice() != min || feed.maxSlice() != max))) {
      throw new IllegalArgumentException(
          ("the worker of the slices %d to %d has got %s, with another id or other slices: use"
                  + " id(), min() and max() of its SliceRange")
              .formatted(min, max, id));
    }
    return with(copy -> copy.slot = own);
  }

  private StoredProjection<O, E> with(Consumer<StoredProjection<O, E>> change) {
    StoredProjection<O, E> copy = new StoredProjection<>(id, source, offsets, handler);
    copy.feed = feed;
    copy.observer = observer;
    copy.backoff = backoff;
    copy.slot = slot;
    change.accept(copy);
    return copy;
  }

  private Plan<O, E> plan(ActorSystem<?> system) {
    ProjectionContract.check(system);
    ProjectionSettings all = ProjectionSettings.apply(system);
    HandlerActor actor = new HandlerActor(system);
    return new Plan<>(
        id,
        source,
        Optional.ofNullable(feed),
        slot == null ? new StoredProjections(system).slot(id.name(), id.key()) : slot,
        offsets,
        LazyHandler.around(handler, actor, system.executionContext()),
        actor,
        observer,
        new ProjectionSettings(
            backoff == null ? all.restartBackoff() : backoff,
            all.saveOffsetAfterEnvelopes(),
            all.saveOffsetAfterDuration(),
            all.groupAfterEnvelopes(),
            all.groupAfterDuration(),
            all.recoveryStrategy()));
  }

  /**
   * Returns this projection without the waits that Pekko measures in real time. A test's clock
   * would stand still for them at each due time.
   */
  private StoredProjection<O, E> hurried() {
    return with(copy -> {
      Duration longest = Duration.ofSeconds(3);
      copy.backoff =
          RestartSettings.create(MOMENT, longest, 0)
              .withMaxRestarts(
                  backoff == null ? Integer.MAX_VALUE : backoff.maxRestarts(), longest);
      if (offsets instanceof AtLeastOnce own) {
        copy.offsets =
            new AtLeastOnce(
                Option.apply(1), Option.apply(FiniteDuration.fromNanos(0)), own.recoveryStrategy());
      }
      if (handler instanceof GroupedHandlerStrategy<?> grouped) {
        copy.handler =
            new GroupedHandlerStrategy<>(
                grouped.handlerFactory(),
                grouped.afterEnvelopes(),
                Option.apply(DurationConverters.toScala(MOMENT)));
      }
    });
  }

  @Override
  public RunningProjection run(ActorSystem<?> system) {
    boolean hasTestClock = new StoredProjections(system).hasTestClock();
    Running<O, E> running = new Running<>((hasTestClock ? hurried() : this).plan(system), system);
    running.start();
    return running;
  }

  /** Only Pekko's test kit calls this. */
  @Override
  public Source<Done, Future<Done>> mappedSource(ActorSystem<?> system) {
    return new Attempt<>(plan(system), system).forTestKit();
  }

  @Override
  public ProjectionId projectionId() {
    return id;
  }

  @Override
  public OffsetStrategy offsetStrategy() {
    return offsets;
  }

  @Override
  public StatusObserver<E> statusObserver() {
    return observer;
  }

  /** Keeps Pekko from starting an actor: {@link HandlerActor} does that. */
  @Override
  public <T> Option<ActorHandlerInit<T>> actorHandlerInit() {
    return Option.empty();
  }

  @Override
  public StoredProjection<O, E> withStatusObserver(StatusObserver<E> other) {
    return with(copy -> copy.observer = other);
  }

  @Override
  public StoredProjection<O, E> withRestartBackoff(
      FiniteDuration min, FiniteDuration max, double randomFactor) {
    return with(copy -> copy.backoff = RestartSettings.apply(min, max, randomFactor));
  }

  @Override
  public StoredProjection<O, E> withRestartBackoff(
      FiniteDuration min, FiniteDuration max, double randomFactor, int maxRestarts) {
    RestartSettings limited =
        RestartSettings.apply(min, max, randomFactor).withMaxRestarts(maxRestarts, min);
    return with(copy -> copy.backoff = limited);
  }

  @Override
  public StoredProjection<O, E> withRestartBackoff(
      Duration min, Duration max, double randomFactor) {
    return withRestartBackoff(
        DurationConverters.toScala(min), DurationConverters.toScala(max), randomFactor);
  }

  @Override
  public StoredProjection<O, E> withRestartBackoff(
      Duration min, Duration max, double randomFactor, int maxRestarts) {
    return withRestartBackoff(
        DurationConverters.toScala(min),
        DurationConverters.toScala(max),
        randomFactor,
        maxRestarts);
  }

  @Override
  public StoredProjection<O, E> withSaveOffset(int afterEnvelopes, FiniteDuration afterDuration) {
    OffsetStrategy other =
        new AtLeastOnce(
            Option.apply(afterEnvelopes),
            Option.apply(afterDuration),
            ((AtLeastOnce) offsets).recoveryStrategy());
    return with(copy -> copy.offsets = other);
  }

  @Override
  public StoredProjection<O, E> withSaveOffset(int afterEnvelopes, Duration afterDuration) {
    return withSaveOffset(afterEnvelopes, DurationConverters.toScala(afterDuration));
  }

  @Override
  public StoredProjection<O, E> withGroup(int afterEnvelopes, FiniteDuration afterDuration) {
    HandlerStrategy other =
        new GroupedHandlerStrategy<>(
            ((GroupedHandlerStrategy<?>) handler).handlerFactory(),
            Option.apply(afterEnvelopes),
            Option.apply(afterDuration));
    return with(copy -> copy.handler = other);
  }

  @Override
  public StoredProjection<O, E> withGroup(int afterEnvelopes, Duration afterDuration) {
    return withGroup(afterEnvelopes, DurationConverters.toScala(afterDuration));
  }

  @Override
  public StoredProjection<O, E> withRecoveryStrategy(HandlerRecoveryStrategy strategy) {
    AtLeastOnce before = (AtLeastOnce) offsets;
    OffsetStrategy other =
        new AtLeastOnce(before.afterEnvelopes(), before.orAfterDuration(), Option.apply(strategy));
    return with(copy -> copy.offsets = other);
  }

  /** Only the interfaces of at most once have this method. */
  @Override
  public StoredProjection<O, E> withRecoveryStrategy(StrictRecoveryStrategy strategy) {
    return with(copy -> copy.offsets = new AtMostOnce(Option.apply(strategy)));
  }
}
