package io.troupe.projection.internal.pekko;

import java.util.Optional;
import org.apache.pekko.projection.HandlerRecoveryStrategy;
import org.apache.pekko.projection.ProjectionId;
import org.apache.pekko.projection.StatusObserver;
import org.jspecify.annotations.Nullable;

/**
 * Notes the last envelope that the handler has completed, and passes all on to the application's
 * observer. Pekko drops the offsets that wait to be stored when a handler fails. A handler that
 * keeps failing would then get the envelopes before that one again and again.
 */
final class LastHandled<E> extends StatusObserver<E> {
  private final StatusObserver<E> observer;
  private final Runnable onEventKey;
  private volatile @Nullable E last;
  private volatile boolean isFailing;
  private volatile boolean isAwaited;
  private volatile @Nullable Throwable ofSource;
  private volatile boolean hasToldFailure;

  /**
   * @param onEventKey is told that the handler has made a key of an envelope, before the offset of
   *     that envelope is stored
   */
  LastHandled(StatusObserver<E> observer, Runnable onEventKey) {
    this.onEventKey = onEventKey;
    this.observer = observer;
  }

  Optional<E> envelope() {
    return Optional.ofNullable(last);
  }

  /** Returns whether the handler's last call has failed. */
  boolean isFailing() {
    return isFailing;
  }

  /** Notes that the handler is about to get an envelope whose offset is stored first. */
  void expect() {
    isAwaited = true;
  }

  /** Returns whether the handler has yet to complete that envelope. */
  boolean isAwaited() {
    return isAwaited;
  }

  /** Notes a failure that Pekko does not see, as {@link ClaimedSource} completes instead. */
  void sourceFailed(Throwable failure) {
    ofSource = failure;
  }

  Optional<Throwable> failureOfSource() {
    return Optional.ofNullable(ofSource);
  }

  @Override
  public void afterProcess(ProjectionId id, E envelope) {
    if (KeyedEnvelopes.remove(envelope)) {
      onEventKey.run();
    }
    last = envelope;
    isFailing = false;
    isAwaited = false;
    observer.afterProcess(id, envelope);
  }

  @Override
  public void started(ProjectionId id) {
    observer.started(id);
  }

  @Override
  public void failed(ProjectionId id, Throwable cause) {
    hasToldFailure = true;
    observer.failed(id, cause);
  }

  @Override
  public void stopped(ProjectionId id) {
    try {
      failureOfSource().filter(cause -> !hasToldFailure).ifPresent(cause -> failed(id, cause));
    } finally {
      observer.stopped(id);
    }
  }

  @Override
  public void beforeProcess(ProjectionId id, E envelope) {
    observer.beforeProcess(id, envelope);
  }

  @Override
  public void offsetProgress(ProjectionId id, E envelope) {
    observer.offsetProgress(id, envelope);
  }

  @Override
  public void error(
      ProjectionId id, E envelope, Throwable cause, HandlerRecoveryStrategy strategy) {
    isFailing = true;
    isAwaited = false;
    observer.error(id, envelope, cause, strategy);
  }
}
