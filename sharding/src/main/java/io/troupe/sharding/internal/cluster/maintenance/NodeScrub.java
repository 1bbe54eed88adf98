package io.troupe.sharding.internal.cluster.maintenance;

import io.troupe.actors.Outcome;
import io.troupe.actors.spi.ReplicaHost;
import io.troupe.actors.spi.Stages;
import io.troupe.protocols.NodeId;
import io.troupe.sharding.internal.base.FindingCode;
import io.troupe.sharding.internal.cluster.replica.LocalReplica;
import io.troupe.sharding.internal.cluster.ring.ErasureRecords;
import io.troupe.sharding.internal.cluster.ring.RingClient;
import io.troupe.sharding.internal.proto.ring.RingState;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.PassOffset;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.client.Shard;
import io.troupe.sharding.internal.shard.database.ShardDatabase;
import io.troupe.sharding.internal.shard.machine.ErasedTraces;
import io.troupe.sharding.ring.Finding;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.concurrent.ExecutionContextExecutor;

/**
 * Removes from this node's files what shards have erased, when the ring group says that there is
 * any. First each replica applies the erasure, removes the events and drops its log; then the
 * database and the journal rewrite their files; then the ring group is told. A round that fails or
 * is interrupted is made again.
 *
 * <p>A log can get erased data after its round: from a write that comes late, or because a new
 * replica gets the old log of a node that was away. This node then asks for another round.
 * Thread-safe.
 */
final class NodeScrub {
  private static final Logger LOG = LoggerFactory.getLogger(NodeScrub.class);

  private static final Duration POLL = Duration.ofMillis(250);
  private static final int MAX_POLLS = 240;
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);

  /** In this time, whoever erases has normally asked for a round. */
  private static final Duration BEFORE_ASKING = Duration.ofSeconds(5);

  /** Changes nothing; its place in the log is behind every erasure that was acknowledged. */
  private static final Command NO_CHANGE =
      Command.newBuilder().setPassOffset(PassOffset.getDefaultInstance()).build();

  /**
   * The parts of the node. The lists are by shard.
   *
   * @param blocking runs what may wait for the disk
   */
  record Setup(
      NodeId self,
      ReplicaHost host,
      RingClient ring,
      ShardDatabase database,
      List<Shard> shards,
      List<LocalReplica<?, ?, ?>> replicas,
      ExecutionContextExecutor blocking) {}

  private final Setup setup;
  private final AtomicBoolean willLookForTraces = new AtomicBoolean();
  private boolean isRunning;

  /** The ring group knows this, but this node may not have its newest state yet. */
  private volatile long reported;

  private volatile @Nullable String failure;

  NodeScrub(Setup setup) {
    this.setup = setup;
  }

  /** Call it once. */
  void watchTraces() {
    setup.shards().forEach(shard -> tracesIn(shard).watch(this::lookForTracesSoon));
    lookAgainIfAnyTraces();
  }

  private void lookForTracesSoon() {
    if (willLookForTraces.compareAndSet(false, true)) {
      after(BEFORE_ASKING).thenRun(this::lookForTraces);
    }
  }

  private void lookForTraces() {
    List<Integer> due = dueIn(setup.ring().newestState());
    List<Integer> unasked = withTraces().filter(shard -> !due.contains(shard)).toList();
    CompletionStage<?> asked =
        unasked.isEmpty()
            ? CompletableFuture.completedStage(true)
            : setup.ring().reportErased(unasked);
    asked.whenComplete((state, failureToRepeat) -> {
      willLookForTraces.set(false);
      lookAgainIfAnyTraces();
    });
  }

  private List<Integer> dueIn(RingState state) {
    return ErasureRecords.dueAt(state, setup.self(), setup.host().directoryId());
  }

  private void lookAgainIfAnyTraces() {
    if (withTraces().findAny().isPresent()) {
      lookForTracesSoon();
    }
  }

  private static ErasedTraces tracesIn(Shard shard) {
    return shard.link().erasedTraces();
  }

  private Stream<Integer> withTraces() {
    return setup.shards().stream().filter(shard -> tracesIn(shard).exist()).map(Shard::number);
  }

  /** Begins a round if one is due. Call it for each new state of the ring group. */
  synchronized void check() {
    RingState state = setup.ring().newestState();
    long last = state.getErasures().getLast();
    List<Integer> due = dueIn(state);
    if (due.isEmpty()) {
      failure = null; // the ring group has the report of a round, even if its answer was lost
      return;
    } else if (isRunning || reported == last) {
      return;
    }
    isRunning = true;
    int reopenings = setup.database().reopenings();
    Stages.all(due.stream().map(this::dropFromReplica))
        .thenCompose(done -> setup.database().scrub(due))
        .thenRun(() -> requireNoReopeningAfter(reopenings))
        .thenComposeAsync(done -> setup.host().scrubJournal(), setup.blocking())
        .thenCompose(done -> setup.ring().reportScrubbed(last))
        .whenComplete((after, thrown) -> end(last, thrown));
  }

  private void requireNoReopeningAfter(int reopenings) {
    if (setup.database().reopenings() != reopenings) {
      throw new IllegalStateException("the shards' database has failed meanwhile");
    }
  }

  /** Returns a line for the operator if the last round has failed. */
  List<Finding> problems() {
    String why = failure;
    return why == null
        ? List.of()
        : List.of(
            FindingCode.ERASURE_INCOMPLETE.of(
                "the files of this node still have erased data: " + why,
                "remove that cause; the node tries again by itself"));
  }

  private void end(long last, @Nullable Throwable thrown) {
    if (thrown == null) {
      reported = last;
      failure = null;
      LOG.info("The files of this node have nothing of erasures up to number {}", last);
    } else {
      Throwable cause = Stages.causeOf(thrown);
      failure = String.valueOf(cause.getMessage());
      LOG.debug("Erased data could not be removed from the files; this is tried again", cause);
    }
    after(thrown == null ? POLL : AFTER_FAILURE).thenRun(this::checkAgain);
  }

  private synchronized void checkAgain() {
    isRunning = false;
    check();
  }

  /** A replica that was deleted has left deletions in the database and the journal, too. */
  private CompletionStage<Boolean> dropFromReplica(int shard) {
    LocalReplica<?, ?, ?> replica = setup.replicas().get(shard);
    if (replica.mayHaveLostDeletion()) {
      return CompletableFuture.failedStage(
          new IOException("its former replica of shard " + shard + " is being deleted"));
    } else if (replica.isAbsent()) {
      tracesIn(setup.shards().get(shard)).droppedUpTo(Long.MAX_VALUE);
      return CompletableFuture.completedStage(true);
    }
    return setup
        .shards()
        .get(shard)
        .group()
        .write(NO_CHANGE)
        .thenCompose(outcome ->
            outcome instanceof Outcome.Committed<Reply> committed
                ? dropUpTo(shard, committed.index(), MAX_POLLS)
                : CompletableFuture.failedStage(
                    new TimeoutException("shard " + shard + " does not answer")));
  }

  /** A log is dropped only as far as it is applied, so the replica's status is new enough then. */
  private CompletionStage<Boolean> dropUpTo(int number, long index, int polls) {
    Shard shard = setup.shards().get(number);
    return shard
        .group()
        .dropLogUpTo(index)
        .thenCompose(isDropped -> {
          if (isDropped && !shard.link().status().hasErasedEvents()) {
            tracesIn(shard).droppedUpTo(index);
            return CompletableFuture.completedStage(true);
          } else if (polls == 0) {
            return CompletableFuture.failedStage(
                new TimeoutException("its replica of shard " + number + " is behind"));
          }
          return after(POLL).thenCompose(due -> dropUpTo(number, index, polls - 1));
        });
  }

  private CompletionStage<Boolean> after(Duration delay) {
    CompletableFuture<Boolean> due = new CompletableFuture<>();
    try {
      setup.host().scheduler().scheduleOnce(delay, () -> due.complete(true), setup.blocking());
    } catch (IllegalStateException systemHasEnded) {
      due.completeExceptionally(systemHasEnded);
    }
    return due;
  }
}
