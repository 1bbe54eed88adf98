package io.troupe.sharding.internal.node;

import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.proto.restore.Load;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.ring.Finding;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the store from the application until a backup is restored, if a restore has founded the
 * store. It asks the shards in turn. A shard is opened only when all have their records, so one
 * that is open is enough. The gate then opens the others too, in case the restoring node has died
 * in between. Thread-safe.
 */
public final class RestoreGate {
  private static final Logger LOG = LoggerFactory.getLogger(RestoreGate.class);
  private static final Duration INTERVAL = Duration.ofMillis(200);

  private volatile boolean isEnabled;
  private volatile Runnable onAllOpen = () -> {};
  private final CompletableFuture<Boolean> opened = new CompletableFuture<>();

  /** The shards that are not known to be open, and are not being asked. */
  private final Queue<Shard> toAsk = new ConcurrentLinkedQueue<>();

  private final AtomicInteger notOpen = new AtomicInteger();

  /** The furthest stage that a shard has reported. */
  private final AtomicReference<LoadStatus> known =
      new AtomicReference<>(LoadStatus.getDefaultInstance());

  RestoreGate() {}

  /**
   * Closes the gate of a store that a restore has founded. Call it before {@link #await}.
   *
   * @param onAllOpen runs when the restore has opened the last shard
   */
  void enable(Runnable onAllOpen) {
    this.onAllOpen = onAllOpen;
    isEnabled = true;
  }

  /** Returns whether the store waited for a restore when this node started its shards. */
  public boolean isEnabled() {
    return isEnabled;
  }

  /** Returns why the application cannot use the store yet, and what to do; empty if it can. */
  public List<Finding> problems() {
    if (!isEnabled) {
      return List.of();
    }
    LoadStatus status = Objects.requireNonNull(known.get());
    return switch (status.getStage()) {
      case RESTORED -> List.of();
      case LOADING ->
          List.of(
              FindingCode.RESTORE_AWAITED.of(
                  "this node serves nothing until backup %s is restored"
                      .formatted(status.getBackupId()),
                  "if that was interrupted, run `troupe backup restore SOURCE` again"));
      case IN_USE ->
          List.of(
              FindingCode.RESTORE_AWAITED.of(
                  "this node serves nothing, because its store waits for a restore, but has data"
                      + " and cannot be restored",
                  "start all nodes with empty data directories, and run `troupe backup restore"
                      + " SOURCE`"));
      case EMPTY, UNRECOGNIZED ->
          List.of(
              FindingCode.RESTORE_AWAITED.of(
                  "this node serves nothing until a backup is restored, because a restore has"
                      + " bootstrapped its cluster",
                  "run `troupe backup restore SOURCE`"));
    };
  }

  /** Begins to watch the shards. Completes when the application may use them. Call it once. */
  CompletionStage<?> await(List<Shard> shards) {
    if (!isEnabled) {
      return CompletableFuture.completedStage(true);
    }
    LOG.info("Entities, plugins and queries wait until a backup is restored");
    toAsk.addAll(shards);
    notOpen.set(shards.size());
    askAtIntervals(shards.get(0));
    return opened;
  }

  private void askAtIntervals(Shard timer) {
    if (notOpen.get() > 0) {
      int now = opened.isDone() ? toAsk.size() : 1;
      Stream.generate(toAsk::poll).limit(now).filter(Objects::nonNull).toList().forEach(this::ask);
      try {
        timer.schedule(INTERVAL, () -> askAtIntervals(timer));
      } catch (IllegalStateException e) {
        // The ActorSystem has ended.
      }
    }
  }

  private void ask(Shard shard) {
    shard
        .loadStatus()
        .thenCompose(status -> openIfLeftClosed(shard, status))
        .whenComplete((status, failure) -> {
          if (failure == null) {
            note(status);
          }
          if (failure == null && status.getStage() == LoadStatus.Stage.RESTORED) {
            if (notOpen.decrementAndGet() == 0) {
              onAllOpen.run();
            }
          } else {
            toAsk.add(shard);
          }
        });
  }

  private CompletionStage<LoadStatus> openIfLeftClosed(Shard shard, LoadStatus status) {
    LoadStatus other = Objects.requireNonNull(known.get());
    return (other.hasOpening() && status.getStage() == LoadStatus.Stage.LOADING)
        ? shard.load(
            Load.newBuilder().setBackup(other.getBackup()).setOpen(other.getOpening()).build())
        : CompletableFuture.completedStage(status);
  }

  private void note(LoadStatus status) {
    known.updateAndGet(before -> rank(status) > rank(before) ? status : before);
    if (status.getStage() == LoadStatus.Stage.RESTORED && opened.complete(true)) {
      LOG.info("The store was restored from backup {}, and is open", status.getBackupId());
    }
  }

  /** A shard that is in use ends a restore that has begun in others. */
  private static int rank(LoadStatus status) {
    return switch (status.getStage()) {
      case EMPTY, UNRECOGNIZED -> 0;
      case LOADING -> 1;
      case IN_USE -> 2;
      case RESTORED -> 3;
    };
  }
}
