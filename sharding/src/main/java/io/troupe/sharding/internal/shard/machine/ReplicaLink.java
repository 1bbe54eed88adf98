package io.troupe.sharding.internal.shard.machine;

import io.troupe.sharding.internal.base.DiskRoom;
import io.troupe.sharding.internal.proto.rows.Delivery;
import io.troupe.sharding.internal.proto.rows.StoredCalls;
import io.troupe.sharding.internal.proto.store.ChangedTopics;
import io.troupe.sharding.internal.shard.machine.backup.FrozenCuts;
import io.troupe.sharding.internal.shard.machine.records.EntityHolds;
import io.troupe.sharding.internal.shard.machine.records.LargeItems;
import io.troupe.sharding.internal.shard.machine.records.WaitingDeliveries;
import io.troupe.sharding.internal.shard.machine.rows.DueFeed;
import io.troupe.sharding.internal.shard.machine.rows.StoredReceipts;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Connects a shard's {@link ShardMachine} with the rest of its node. It lives as long as the node.
 * Thread-safe.
 */
public final class ReplicaLink {
  /**
   * The work that a replica has for the actor that maintains it.
   *
   * @param hasSpaceToFree whether it has space to free or filters to fill; each {@code FreeSpace}
   *     query takes a step
   * @param hasErasedEvents whether events of an erased id are still in the database
   * @param hasKeptEvents whether it keeps deleted events for projections
   * @param hasChanged whether it has applied commands after its last checkpoint
   * @param checkpointIndex the place of that checkpoint in the log; 0 if there was none
   */
  public record Status(
      boolean hasSpaceToFree,
      boolean hasErasedEvents,
      boolean hasKeptEvents,
      boolean hasChanged,
      long checkpointIndex,
      long checkpointDigest) {}

  /** Is told of changes that an entity has not made, on any thread. Must return at once. */
  public interface EntityWatcher {
    default void onErased(String type, String entityId) {}

    /**
     * The entity is mended, imported or copied, or another actor has cut its history.
     *
     * @param term an entity of a later term has read nothing yet, and need not stop. So the changes
     *     that a new leader applies from its log cost no message
     */
    void onMended(String persistenceId, long term);

    /** An entity with views has got a snapshot from another actor. */
    default void onSnapshot(String persistenceId) {}
  }

  private final LargeItems largeItems;
  private final OffsetClock offsetClock;
  private final HeldLeases leases;
  private final EntityHolds entityHolds;
  private final FrozenCuts cuts = new FrozenCuts();
  private final LeaderPromises promises = new LeaderPromises();
  private volatile Status status = new Status(false, false, false, false, 0, 0);
  private volatile @Nullable Consumer<ChangedTopics> watcher;

  /** One for each entity type, while this node leads the shard. */
  private final Set<EntityWatcher> entityWatchers = new CopyOnWriteArraySet<>();

  private final ErasedTraces erasedTraces = new ErasedTraces();

  private volatile WaitingDeliveries deliveries = WaitingDeliveries.NONE;
  private volatile long oldestWait = WaitingDeliveries.NEVER;
  private volatile Supplier<Optional<Delivery>> oldestDelivery = Optional::empty;
  private volatile StoredCalls calls = StoredCalls.getDefaultInstance();
  private final DueFeed dueFeed = new DueFeed();
  private volatile @Nullable Runnable viewWatcher;
  private volatile boolean hasAnnouncedViews;
  private volatile BiPredicate<String, String> leftOut = (id, view) -> false;
  private volatile DiskRoom room = DiskRoom.AMPLE;
  private volatile BooleanSupplier sendsBlocks = () -> true;
  private volatile StoredReceipts receipts = StoredReceipts.NONE;

  public ReplicaLink(LargeItems largeItems, OffsetClock offsetClock, LongSupplier nanos) {
    this.leases = new HeldLeases(nanos);
    this.entityHolds = new EntityHolds(nanos);
    this.largeItems = largeItems;
    this.offsetClock = offsetClock;
  }

  OffsetClock offsetClock() {
    return offsetClock;
  }

  /**
   * Sets who is told of the changes that the replica applies from now on, on its thread.
   *
   * @param watcher must return at once; null for nobody
   */
  public void watch(@Nullable Consumer<ChangedTopics> watcher) {
    this.watcher = watcher;
  }

  public void watchEntities(EntityWatcher added) {
    entityWatchers.add(added);
  }

  public void unwatchEntities(EntityWatcher removed) {
    entityWatchers.remove(removed);
  }

  /** Sets who says whether all nodes can read a snapshot with blocks of events. */
  public void sendBlocksIf(BooleanSupplier isUnderstood) {
    sendsBlocks = isUnderstood;
  }

  boolean sendsBlocks() {
    return sendsBlocks.getAsBoolean();
  }

  public void setRoom(DiskRoom now) {
    room = now;
  }

  public DiskRoom room() {
    return room;
  }

  public ErasedTraces erasedTraces() {
    return erasedTraces;
  }

  /** Returns the sends and timers that wait in this node's replica. */
  public WaitingDeliveries deliveries() {
    return deliveries;
  }

  /** Returns the calls of this node's replica, which its {@link #deliveries} count as timers. */
  public StoredCalls calls() {
    return calls;
  }

  void publish(StoredCalls now) {
    calls = now;
  }

  public DueFeed dueFeed() {
    return dueFeed;
  }

  /**
   * Returns the {@link #deliveries} for health: no paused call is due, nor a timer before it was
   * set.
   */
  public WaitingDeliveries reportedDeliveries() {
    WaitingDeliveries now = deliveries;
    return new WaitingDeliveries(
        now.sends(), now.timers(), now.failing(), oldestWait, now.nextAttempt());
  }

  /** Returns the send or timer that is due first. */
  public Optional<Delivery> oldestDelivery() {
    return oldestDelivery.get();
  }

  void publish(WaitingDeliveries now, long waitsFrom, Supplier<Optional<Delivery>> oldest) {
    oldestWait = waitsFrom;
    oldestDelivery = oldest;
    deliveries = now;
  }

  /**
   * Sets who is told, on the replica's thread, that the shard's leader may have views to build or
   * to drop. It must return at once. If the replica has said so before, the watcher is told now.
   */
  public void watchViews(Runnable watcher) {
    viewWatcher = watcher;
    if (hasAnnouncedViews) {
      watcher.run();
    }
  }

  /**
   * Returns whether this node's replica knows that an operator has left an entity out of a view.
   */
  public boolean isLeftOut(String persistenceId, String view) {
    return leftOut.test(persistenceId, view);
  }

  void publishLeftOut(BiPredicate<String, String> now) {
    leftOut = now;
  }

  void announceViews() {
    hasAnnouncedViews = true;
    Runnable told = viewWatcher;
    if (told != null) {
      told.run();
    }
  }

  /** Returns the receipts of this node's replica. */
  public StoredReceipts receipts() {
    return receipts;
  }

  void publish(StoredReceipts now) {
    receipts = now;
  }

  public HeldLeases leases() {
    return leases;
  }

  public EntityHolds entityHolds() {
    return entityHolds;
  }

  boolean isWatched() {
    return watcher != null;
  }

  /** Stops the entity with a key as after a mend, if it runs here in a term up to this one. */
  public void stopEntity(String key, long term) {
    announce(it -> it.onMended(key, term));
  }

  void announce(Consumer<EntityWatcher> change) {
    entityWatchers.forEach(change);
  }

  void announce(ChangedTopics changes) {
    Consumer<ChangedTopics> now = watcher;
    if (now != null) {
      now.accept(changes);
    }
  }

  LargeItems largeItems() {
    return largeItems;
  }

  /** Returns the states that the replica has frozen for cuts. */
  public FrozenCuts cuts() {
    return cuts;
  }

  /** Returns what this node promises about offsets as the shard's leader. */
  public LeaderPromises promises() {
    return promises;
  }

  void publish(Status now) {
    status = now;
  }

  public Status status() {
    return status;
  }
}
