package io.troupe.sharding.internal.entity.hosting;

import io.troupe.sharding.internal.base.pekko.FailedRecovery;
import io.troupe.sharding.internal.base.pekko.RecoveryListener;
import io.troupe.sharding.internal.node.BackgroundRecoveries;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Tells how far the start of a remembered entity is, and passes the outcomes on. Thread-safe. */
final class FirstRecovery implements RecoveryListener, BackgroundRecoveries.Start {
  private final RecoveryListener next;
  private final CompletableFuture<Boolean> created = new CompletableFuture<>();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private volatile boolean hasGotPermit;

  FirstRecovery(RecoveryListener next) {
    this.next = next;
  }

  @Override
  public CompletionStage<?> whenCreated() {
    return created;
  }

  @Override
  public CompletionStage<?> whenRecovered() {
    return hasGotPermit ? ended : CompletableFuture.completedStage(true);
  }

  @Override
  public void created() {
    created.complete(true);
  }

  @Override
  public void gotPermit() {
    hasGotPermit = true;
  }

  @Override
  public void unwatched() {
    created.complete(true);
    ended.complete(true);
  }

  @Override
  public void recovered() {
    ended.complete(true);
    next.recovered();
  }

  @Override
  public void failed(FailedRecovery failure) {
    ended.complete(true);
    next.failed(failure);
  }

  @Override
  public void endedDuring(FailedRecovery step) {
    next.endedDuring(step);
  }
}
