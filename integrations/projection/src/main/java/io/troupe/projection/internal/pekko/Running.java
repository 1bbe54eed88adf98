package io.troupe.projection.internal.pekko;

import io.troupe.sharding.spi.StoredProjections;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.persistence.query.Offset;
import org.apache.pekko.projection.RunningProjection;
import org.apache.pekko.projection.RunningProjectionManagement;
import org.apache.pekko.projection.internal.ManagementState;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.RestartSource;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.concurrent.Future;
import scala.jdk.javaapi.OptionConverters;

/**
 * Runs one {@link Attempt} after the other until it is stopped: at once after an operator's change,
 * and with Pekko's backoff after a failure. Thread-safe.
 */
final class Running<O, E> implements RunningProjection, RunningProjectionManagement<O> {
  private final Plan<O, E> plan;
  private final ActorSystem<?> system;
  private final SharedKillSwitch restarts = KillSwitches.shared("restarts");
  private @Nullable Attempt<O, E> attempt;
  private CompletionStage<Boolean> ended = CompletableFuture.completedStage(false);
  private boolean isStopped;
  private volatile Runnable onStop = () -> {};

  Running(Plan<O, E> plan, ActorSystem<?> system) {
    this.plan = plan;
    this.system = system;
  }

  void start() {
    StoredProjections store = new StoredProjections(system);
    if (store.hasTestClock()) {
      onStop = store.noteRun(plan.slot(), this::isHandling);
    }
    RestartSource.onFailuresWithBackoff(
            plan.settings().restartBackoff(), () -> Source.unfoldAsync(true, this::runNext))
        .via(restarts.flow())
        .to(Sink.ignore())
        .run(system);
  }

  private synchronized boolean isHandling() {
    return attempt != null && attempt.isHandling();
  }

  /** Runs an attempt, unless the source of the one before has ended by itself. */
  private synchronized CompletionStage<Optional<Pair<Boolean, Done>>> runNext(boolean goesOn) {
    if (isStopped || !goesOn) {
      return CompletableFuture.completedStage(Optional.empty());
    }
    attempt = new Attempt<>(plan, system);
    ended = attempt.run();
    return ended.thenApply(again -> Optional.of(Pair.create(again, Done.getInstance())));
  }

  @Override
  public synchronized Future<Done> stop() {
    isStopped = true;
    onStop.run();
    restarts.shutdown();
    if (attempt != null) {
      attempt.end();
    }
    return Futures.toScala(
        ended
            .whenComplete((again, failure) -> plan.actor().stop())
            .handle((again, failure) -> Done.getInstance()));
  }

  @Override
  @SuppressWarnings("unchecked") // the offset is one that this projection has stored
  public Future<Option<O>> getOffset() {
    return Futures.toScala(
        plan.slot().offset().thenApply(it -> OptionConverters.toScala((Optional<O>) it)));
  }

  @Override
  public Future<Done> setOffset(Option<O> offset) {
    try {
      return Futures.toScala(
          plan.slot().reset(offset.isEmpty() ? Offset.noOffset() : offset.get()));
    } catch (IllegalArgumentException unsupported) {
      return Futures.toScala(CompletableFuture.failedStage(unsupported));
    }
  }

  @Override
  public Future<Option<ManagementState>> getManagementState() {
    return Futures.toScala(
        plan.slot().isPaused().thenApply(it -> Option.apply(new ManagementState(it))));
  }

  @Override
  public Future<Done> setPaused(boolean isPaused) {
    return Futures.toScala(isPaused ? plan.slot().pause() : plan.slot().resume());
  }
}
