package io.troupe.sharding.internal.backup;

import io.troupe.actors.spi.ReplicaHost;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.Steps;
import io.troupe.sharding.internal.cluster.ring.RingClient;
import io.troupe.sharding.internal.node.job.Job;
import io.troupe.sharding.internal.node.job.JobRunner;
import io.troupe.sharding.internal.node.job.Refusal;
import io.troupe.sharding.internal.proto.ring.BackupRun;
import io.troupe.sharding.internal.proto.ring.BackupState;
import io.troupe.sharding.internal.proto.ring.BeginBackup;
import io.troupe.sharding.internal.proto.ring.EndBackup;
import io.troupe.sharding.internal.proto.ring.GoodBackup;
import io.troupe.sharding.internal.proto.ring.RingCommand;
import io.troupe.sharding.internal.proto.ring.RingState;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Lets one backup of the cluster run at a time, through the ring group. The lock of a node that is
 * unreachable is taken over, and a node gives back a lock that it has from an earlier run. If two
 * backups run all the same, that is a waste and no danger: the target takes only one of them under
 * each number, and a restore compares their moments. Thread-safe.
 */
final class BackupLock {
  private static final int MAX_ATTEMPTS = 10;
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** Another backup has the lock. */
  static final class Busy extends Refusal {
    private static final long serialVersionUID = 1;

    private Busy(NodeId holder) {
      super(JobRunner.busy("a backup", holder));
    }
  }

  private final RingClient ring;
  private final ReplicaHost host;
  private final NodeId self;
  private final Steps steps;

  /** The backup on this node that has the lock, or is asking for it. */
  private final AtomicReference<@Nullable BackupRun> own = new AtomicReference<>();

  private final AtomicBoolean isClearing = new AtomicBoolean();

  BackupLock(RingClient ring, ReplicaHost host, Steps steps) {
    this.ring = ring;
    this.host = host;
    this.self = host.self().orElseThrow();
    this.steps = steps;
  }

  /** Returns whether a backup runs, as far as this node knows. */
  boolean isTaken() {
    RingState state = ring.newestState();
    return own.get() != null
        || state.getBackups().getRunning().getNode().equals(self.value())
        || holderIn(state).isPresent();
  }

  /** Returns the other node that runs a backup, if it is reachable. */
  private Optional<NodeId> holderIn(RingState state) {
    return Optional.of(state.getBackups())
        .filter(BackupState::hasRunning)
        .map(backups -> new NodeId(backups.getRunning().getNode()))
        .filter(node -> !node.equals(self) && host.isReachable(node));
  }

  /** Takes the lock, or fails with a {@link Refusal}. */
  CompletionStage<BackupRun> take(long id) {
    BackupRun run = BackupRun.newBuilder().setNode(self.value()).setId(id).build();
    if (!own.compareAndSet(null, run)) {
      return CompletableFuture.failedStage(new Busy(self));
    }
    return begin(BeginBackup.newBuilder().setRun(run), 1)
        .whenComplete((taken, failure) -> {
          if (failure != null) {
            forget();
          }
        });
  }

  private CompletionStage<BackupRun> begin(BeginBackup.Builder begin, int attempt) {
    return write(RingCommand.newBuilder().setBeginBackup(begin).build(), 1)
        .thenCompose(state -> {
          BackupRun running = state.getBackups().getRunning();
          if (running.equals(begin.getRun())) {
            return CompletableFuture.completedStage(running);
          } else if (holderIn(state).isPresent() || attempt == MAX_ATTEMPTS) {
            throw new Busy(new NodeId(running.getNode()));
          }
          return isAbandoned(state)
              .thenCompose(
                  isFree -> begin(isFree ? begin.setReplaces(running) : begin, attempt + 1));
        });
  }

  /** Nodes that have just met count as reachable only after some heartbeats, so this waits. */
  private CompletionStage<Boolean> isAbandoned(RingState state) {
    return state.getBackups().getRunning().getNode().equals(self.value())
        ? CompletableFuture.completedStage(true)
        : steps.pause(PAUSE).thenApply(paused -> holderIn(state).isEmpty());
  }

  /** Reports a good backup, and keeps the lock. Tries once, as more reports follow. */
  void report(BackupRun run, GoodBackup good) {
    ring.writeState(
        RingCommand.newBuilder()
            .setEndBackup(EndBackup.newBuilder().setRun(run).setGood(good).setGoesOn(true))
            .build());
  }

  /** Gives the lock back. Completes also if the ring group does not answer. */
  CompletionStage<Boolean> giveBack(EndBackup end) {
    return write(RingCommand.newBuilder().setEndBackup(end).build(), 1)
        .handle((state, failure) -> {
          forget();
          return true;
        });
  }

  private void forget() {
    own.set(null);
    clearIfUnused();
  }

  /** Gives back a lock that this node has without a backup. Call it after each change of state. */
  void clearIfUnused() {
    BackupRun running = ring.newestState().getBackups().getRunning();
    if (running.getNode().equals(self.value())
        && !running.equals(own.get())
        && isClearing.compareAndSet(false, true)) {
      // The state may be old, and then there is nothing to do.
      steps
          .pause(PAUSE)
          .thenCompose(paused ->
              running.equals(ring.newestState().getBackups().getRunning())
                  ? ring.writeState(
                      RingCommand.newBuilder()
                          .setEndBackup(EndBackup.newBuilder().setRun(running))
                          .build())
                  : CompletableFuture.completedStage(ring.newestState()))
          .whenComplete((state, failure) -> {
            isClearing.set(false);
            clearIfUnused();
          });
    }
  }

  private CompletionStage<RingState> write(RingCommand command, int attempt) {
    return ring.writeState(command)
        .exceptionallyCompose(failure -> {
          if (attempt == MAX_ATTEMPTS) {
            throw new Refusal(
                "the ring group does not answer, see `troupe status`: " + Job.reasonOf(failure));
          }
          return steps.pause(PAUSE).thenCompose(paused -> write(command, attempt + 1));
        });
  }
}
