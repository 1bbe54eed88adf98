package io.troupe.projection.internal.pekko;

import io.troupe.sharding.spi.ProjectionClaim;
import io.troupe.sharding.spi.ProjectionClaim.Verdict;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.event.Logging;
import org.apache.pekko.event.LoggingAdapter;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.RunningProjection;
import org.apache.pekko.projection.internal.AtMostOnce;
import org.apache.pekko.projection.internal.InternalProjectionState;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.concurrent.ExecutionContext;
import scala.concurrent.Future;
import scala.jdk.javaapi.OptionConverters;

/** One run of a projection's stream, under one claim of its offset. Thread-safe. */
final class Attempt<O, E> extends InternalProjectionState<O, E> {
  /** A worker learns so soon that it is paused, resumed, reset or replaced. */
  private static final Duration LOOK_INTERVAL = Duration.ofMillis(500);

  private final Plan<O, E> plan;
  private final ActorSystem<?> system;
  private final CompletableFuture<ProjectionClaim> claim;
  private final LastHandled<E> handled;
  private final WholeEvents whole;
  private volatile boolean isEnding;

  Attempt(Plan<O, E> plan, ActorSystem<?> system) {
    CompletableFuture<ProjectionClaim> claim = new CompletableFuture<>();
    LastHandled<E> handled = new LastHandled<>(plan.observer(), () -> claim.join().noteEventKey());
    WholeEvents whole =
        new WholeEvents(plan.offsets() instanceof AtMostOnce && plan.feed().isPresent());
    super(
        plan.id(),
        new ClaimedSource<>(plan.source(), claim, whole, handled::sourceFailed),
        plan.offsets(),
        plan.handler(),
        handled,
        plan.settings());
    this.plan = plan;
    this.system = system;
    this.claim = claim;
    this.handled = handled;
    this.whole = whole;
  }

  /** Runs the stream. Completes, after the claim has ended, with whether to run again at once. */
  CompletionStage<Boolean> run() {
    Future<Done> handlerStopped;
    try {
      handlerStopped = UsersCode.call(() -> mappedSource().asJava().to(Sink.ignore()).run(system));
    } catch (Exception failure) { // of the status observer, or of a flow's materialization
      isEnding = true;
      return plan.slot().fail(failure).thenCompose(noted -> CompletableFuture.failedStage(failure));
    }
    claim.minimalCompletionStage().thenAccept(this::lookLater);
    return Futures.toJava(handlerStopped)
        .handle((done, failure) -> release(failure))
        .thenCompose(again -> again);
  }

  /** Returns the stream for a caller that runs it once, in place of {@link #run}. */
  org.apache.pekko.stream.scaladsl.Source<Done, Future<Done>> forTestKit() {
    return mappedSource()
        .asJava()
        .concatLazy(
            Source.lazySource(
                () -> handled.failureOfSource().map(Source::<Done>failed).orElseGet(Source::empty)))
        .mapMaterializedValue(ended ->
            Futures.toScala(
                Futures.toJava(ended).whenComplete((done, failure) -> plan.actor().stop())))
        .asScala();
  }

  /** Lets the stream end: a handler that runs completes, and its offset is stored. */
  void end() {
    isEnding = true;
    if (!whole.end()) {
      killSwitch().shutdown();
    }
    if (!isAtMostOnce()) { // else Pekko would drop the envelope whose offset is being stored
      abort().tryFailure(RunningProjection.AbortProjectionException$.MODULE$);
    }
  }

  /** Returns whether an envelope is not handled yet, although its offset may be stored. */
  boolean isHandling() {
    return !isEnding && handled.isAwaited();
  }

  private boolean isAtMostOnce() {
    return plan.offsets() instanceof AtMostOnce;
  }

  private void lookLater(ProjectionClaim own) {
    if (!isEnding) {
      system
          .scheduler()
          .scheduleOnce(
              LOOK_INTERVAL,
              () ->
                  own.refresh()
                      .whenCompleteAsync((read, failure) -> look(own), system.executionContext()),
              system.executionContext());
    }
  }

  private void look(ProjectionClaim own) {
    if (own.verdict() == Verdict.GO_ON) {
      lookLater(own);
    } else {
      end();
    }
  }

  private CompletionStage<Boolean> release(@Nullable Throwable thrown) {
    isEnding = true;
    Optional<Throwable> failure =
        Optional.ofNullable(thrown)
            .or(handled::failureOfSource)
            .map(Futures::causeOf)
            .filter(it -> !(it instanceof RunningProjection.AbortProjectionException$));
    return claim.thenCompose(own -> {
      Verdict verdict = own.verdict();
      Optional<Throwable> cause =
          switch (verdict) {
            case GO_ON -> failure;
            case RESTART -> Optional.empty();
            case TAKEN -> Optional.of(own.lost());
          };
      Optional<E> last = isAtMostOnce() ? Optional.empty() : handled.envelope();
      return own.release(last.map(plan.source()::extractOffset), cause)
          .thenCompose(released ->
              cause.isPresent()
                  ? CompletableFuture.failedStage(cause.get())
                  : CompletableFuture.completedStage(verdict == Verdict.RESTART));
    });
  }

  /** Pekko calls this first, and once. */
  @Override
  public Future<Object> readPaused() {
    plan.slot()
        .claim(plan.feed(), () -> isEnding)
        .whenComplete((own, failure) -> {
          if (failure == null) {
            claim.complete(own);
          } else {
            claim.completeExceptionally(failure);
          }
        });
    return Futures.toScala(claim.thenApply(own -> (Object) own.isIdle()));
  }

  @Override
  @SuppressWarnings("unchecked") // the offset is one that this projection has stored
  public Future<Option<O>> readOffsets() {
    return Futures.toScala(
        claim.thenApply(
            own -> OptionConverters.toScala((Optional<O>) own.offset().map(this::requireFitting))));
  }

  private Object requireFitting(Object offset) {
    if (plan.feed().isPresent() && !(offset instanceof Offset)) {
      throw new IllegalStateException(
          "the %s has an offset of %s, and its source needs a Sequence: give it one with ProjectionManagement.updateOffset, or reset the projection"
              .formatted(plan.slot(), offset.getClass()));
    }
    return offset;
  }

  /**
   * Pekko's {@code retryAndSkip} also skips an envelope whose retries {@link #end} has cut short.
   * The offset must stay before that envelope.
   */
  @Override
  public Future<Done> saveOffset(ProjectionId id, O offset) {
    if (abort().isCompleted() && handled.isFailing()) {
      return Future.successful(Done.getInstance());
    } else if (isAtMostOnce()) {
      handled.expect();
    }
    return Futures.toScala(claim.thenCompose(own -> own.save(whole.toStore(offset))));
  }

  @Override
  public LoggingAdapter logger() {
    return Logging.getLogger(system.classicSystem(), Attempt.class);
  }

  @Override
  public ActorSystem<?> system() {
    return system;
  }

  @Override
  public ExecutionContext executionContext() {
    return system.executionContext();
  }
}
