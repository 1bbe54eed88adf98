package io.troupe.simulator.raft;

import io.troupe.protocols.LogPosition;
import io.troupe.protocols.NodeId;
import io.troupe.protocols.raft.LogEvent;
import io.troupe.protocols.raft.Members;
import io.troupe.protocols.raft.PersistentState;
import io.troupe.protocols.raft.RaftInput;
import io.troupe.protocols.support.Promises;
import io.troupe.simulator.Sometimes;
import io.troupe.simulator.group.SimulatedNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A node of a Raft group. Its disk holds snapshots beside the journal. */
final class RaftNode extends SimulatedNode<RaftLife, LogEvent, Post> {
  private final RaftSetup setup;
  private final SnapshotStore snapshots;
  private boolean compacted;
  private @Nullable NodeSupport support;
  private boolean mayCatchUp = true;
  private boolean losesState;

  /** The snapshots up to this index were deleted although the log referred to one of them. */
  private long lostUpTo;

  RaftNode(RaftSetup setup, NodeId id, Sender<Post> sender) {
    super(setup.world(), id, sender);
    this.setup = setup;
    this.snapshots = new SnapshotStore(setup, this, journal()::isFull);
  }

  /** Returns the replica, if the node is up. */
  Optional<SimulatedReplica> replica() {
    return current().map(RaftLife::replica);
  }

  /** Returns the replica of a node that is up. */
  SimulatedReplica running() {
    return replica().orElseThrow(() -> new IllegalStateException(id() + " is down"));
  }

  void ifRunning(Consumer<SimulatedReplica> action) {
    replica().ifPresent(action);
  }

  /** Returns whether {@code members} name this node with the log that it has. */
  boolean isNamedBy(Members members) {
    return replica().filter(mine -> members.logOf(id()) == mine.header().log()).isPresent();
  }

  /** Tells {@code peer} that this node lives, if it does. */
  void beat(NodeId peer) {
    if (answers() && support != null) {
      support.beat(peer);
    }
  }

  void receive(NodeId from, Post.NodeBeat sent) {
    if (support != null) {
      support.receive(from, sent);
    }
  }

  /** Takes {@code peer} for dead, rightly or not. */
  void losesConnectionTo(NodeId peer) {
    deliver(new RaftInput.PeerUnreachable(peer));
    if (support != null) {
      support.forget(peer);
    }
  }

  /** Returns whether the replica, or who relies on it, is certain now that it leads alone. */
  boolean hasLease() {
    return current().filter(life -> nowNanos() < life.leaseUntilNanos()).isPresent();
  }

  /** Gives {@code input} to the replica, now or after a pause. */
  void deliver(RaftInput input) {
    enqueue(life -> life.step(input));
  }

  /** Stops the replica in good order, and starts it again after a pause. */
  void stopReplica() {
    enqueue(life -> {
      life.stop();
      stopForAPause();
    });
  }

  void allowCatchUp(boolean isAllowed) {
    mayCatchUp = isAllowed;
  }

  /** Has all snapshots deleted before the next start. The journal stays. */
  void loseStateAtNextStart() {
    losesState = true;
  }

  /** Returns whether the replica would have no state if it started now. */
  boolean isWithoutState() {
    return losesState || isLost(setup.invariants().durableLog(id()).snapshot());
  }

  private boolean isLost(LogPosition snapshot) {
    return snapshot.index() > 0 && snapshot.index() <= lostUpTo && !snapshots.exists(snapshot);
  }

  private boolean tryToCatchUp(long nowNanos) {
    if (!mayCatchUp) {
      LocalEffect.CATCH_UP_DELAYED.countIn(world().coverage());
    }
    return mayCatchUp;
  }

  @Override
  protected RaftLife start(List<LogEvent> events) {
    PersistentState state = new PersistentState();
    events.forEach(state::apply);
    if (losesState) {
      losesState = false;
      lostUpTo = state.log().snapshot().index();
      trace("state lost", lostUpTo);
      snapshots.wipe();
      setup.invariants().stateLost(id(), lostUpTo);
    }
    setup.invariants().started(id(), state);
    snapshots.deleteBefore(state.log().snapshot().index());
    if (state.log().snapshot().index() > 0) {
      world().coverage().count(Sometimes.RESTARTED_FROM_SNAPSHOT);
    }
    if (support == null || !support.isOfThisProcess()) {
      support = new NodeSupport(this);
    }
    support.forgetAll();
    Promises promises = setup.leases() ? support.promises() : Promises.NONE;
    SimulatedReplica replica =
        setup
            .subject()
            .factory()
            .create(setup.settings(), id(), setup.configured(), state, random("replica"), promises);
    replica.limitCatchUp(this::tryToCatchUp);
    RandomGenerator sparing = random("sparing");
    if (sparing.nextBoolean()) {
      replica.spareFollowers(Duration.ofMillis(sparing.nextLong(1, 160)).toNanos());
    }
    return new RaftLife(setup, this, replica, snapshots, !isLost(state.log().snapshot()));
  }

  @Override
  public void durable(List<LogEvent> events) {
    setup.invariants().durable(id(), events);
    for (LogEvent event : events) {
      compacted |=
          event instanceof LogEvent.LogCompacted || event instanceof LogEvent.SnapshotInstalled;
    }
  }

  /** Deletes what a compaction has replaced as soon as the compaction is durable. */
  @Override
  public void synced(long write) {
    trace("synced", write);
    if (compacted) {
      compacted = false;
      journal().deleteFirst(JournalPruning.prunable(journal().events()));
      snapshots.deleteBefore(setup.invariants().durableLog(id()).snapshot().index());
    }
    super.synced(write);
  }

  @Override
  protected void wipeSnapshots() {
    snapshots.wipe();
  }

  @Override
  public void spoilSnapshots() {
    snapshots.spoil();
  }

  @Override
  public void mendSnapshots() {
    snapshots.mend();
  }

  @Override
  public void replaceLostDisk() {
    setup.operator().renew(this);
  }

  @Override
  protected void startsWithAnEmptyDisk() {
    setup.invariants().replaced(id());
  }
}
