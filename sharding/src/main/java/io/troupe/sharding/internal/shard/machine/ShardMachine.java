package io.troupe.sharding.internal.shard.machine;

import io.troupe.actors.DiskStateMachine;
import io.troupe.actors.FrozenState;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.proto.restore.ReplicaLoad;
import io.troupe.sharding.internal.proto.restore.ReplicaStatus;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.shard.machine.records.WaitingDeliveries;
import io.troupe.sharding.internal.shard.machine.rows.StoredReceipts;
import io.troupe.sharding.internal.shard.rolling.Level7Stream;
import io.troupe.sharding.internal.shard.upgrade.OldEventKeys;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/**
 * The state machine of a shard's group. Its state lies in a database that all shards of the node
 * share, and says up to which index of the group's log it is complete.
 *
 * <p>What was applied is written when it has become much, or when somebody is to read it. Until
 * then it is in memory and in the group's log, which is kept from the last durable index on.
 */
public final class ShardMachine implements DiskStateMachine<Command, Query, Reply> {

  private final StateDatabase database;
  private final ShardParts parts;
  private final ShardCommands commands;
  private final Durability durability;
  private final ReplicaLink link;
  private final ShardMemory memory;
  private long announcedOffset;
  private long applied;
  private long written;

  /**
   * The state as the database has it.
   *
   * @param shard from 0
   * @param shards how many there are in all
   * @param durability of this shard, the same for all its machines
   */
  public ShardMachine(
      StateDatabase database,
      int shard,
      int shards,
      Durability durability,
      ShardMemory memory,
      ReplicaLink link) {
    memory.add(shard);
    this.database = database;
    this.parts = new ShardParts(database, shard, shards, memory, link, this::write);
    this.commands = new ShardCommands(parts, link);
    this.durability = durability;
    this.link = link;
    this.memory = memory;
    if (storedIndex() == 0) {
      parts.transfer.discard(); // what a deletion or a restoration that was interrupted has left
    }
    readState();
  }

  /** Takes from the database what is kept in memory, too. */
  private void readState() {
    OldEventKeys.convert(database, parts.keys.shard(), memory.limits(), () -> {});
    parts.read();
    announcedOffset = 0;
    applied = storedIndex();
    written = applied;
    parts.purge.wake();
    publishStatus();
    publishNoRows();
    publishRows();
    commands.readLeases();
  }

  private void publishNoRows() {
    link.publish(WaitingDeliveries.NONE, WaitingDeliveries.NEVER, Optional::empty);
    link.publish(StoredReceipts.NONE);
    link.publish(parts.rows.storedCalls());
  }

  /** Rows that a restore has loaded are neither delivered nor expire before the shard is opened. */
  private void publishRows() {
    link.publish(parts.rows.storedCalls());
    if (!parts.loading.isLoading() && parts.rows.takeHasChanged()) {
      link.publish(parts.rows.storedReceipts());
      link.publish(
          parts.rows.waitingDeliveries(), parts.rows.oldestWait(), parts.rows.oldestDelivery());
    }
    if (parts.loading.isLoading()) {
      parts.rows.withholdDue();
    } else {
      parts.rows.publishDue();
    }
    if (!parts.loading.isLoading() && parts.views.takeHasNewWork()) {
      link.announceViews();
    }
  }

  private void publishStatus() {
    link.publish(
        new ReplicaLink.Status(
            applied > 0 && hasSpaceToFree(), // without a state, its leader would be asked
            parts.erasedEvents.hasWork(),
            !parts.events.kept().isEmpty(),
            parts.digest.hasChanged(),
            parts.digest.checkpointIndex(),
            parts.digest.checkpointDigest()));
  }

  private boolean hasSpaceToFree() {
    return parts.erasedEvents.hasWork()
        || (!parts.loading.isLoading() && (parts.purge.hasWork() || parts.filters.hasWork()));
  }

  private long storedIndex() {
    return Durability.indexIn(parts.overlay.get(parts.keys.applied()));
  }

  @Override
  public Reply apply(Command command, long index) {
    return commands.apply(command, index);
  }

  @Override
  public Reply query(Query query) {
    if (parts.loading.defers(query)) {
      return parts.loading.refusal();
    } else if (query.hasLoadStatus()) {
      return parts.loading.status();
    } else if (query.hasChanges()) {
      return Reply.newBuilder()
          .setChanges(parts.recent.after(query.getChanges().getAfter()))
          .build();
    } else if (query.hasHold()) {
      return parts.holds.status();
    }
    return parts
        .rows
        .answer(query)
        .or(() -> answerFromViews(query))
        .orElseGet(() -> parts.reader.answer(query, link.largeItems()));
  }

  /**
   * Takes one step in removing deleted and erased events from this replica, and in filling its
   * filters.
   *
   * @return an empty page, which is the end if no work is left
   */
  public Reply freeSpace() {
    if (parts.erasedEvents.hasWork()) {
      parts.erasedEvents.step(this::write);
    } else if (parts.purge.hasWork()
        && !parts.loading.isLoading()) { // which may still bring the events
      parts.purge.step(this::write);
    }
    parts.filters.step();
    publishStatus();
    return Reply.newBuilder().setPage(Page.newBuilder().setIsEnd(!hasSpaceToFree())).build();
  }

  /** Takes a step of a restore that loads this replica beside the log. */
  public Reply load(ReplicaLoad step) {
    ReplicaStatus status = parts.loading.load(step, this::write);
    writeIfLarge();
    publishStatus();
    return Reply.newBuilder().setReplicaStatus(status).build();
  }

  private Optional<Reply> answerFromViews(Query query) {
    Optional<Reply> reply = parts.views.answer(query);
    if (reply.isPresent() && parts.overlay.slowsScans()) {
      write();
    }
    return reply;
  }

  @Override
  public long appliedIndex() {
    return applied;
  }

  @Override
  public void commit(long index) {
    applied = index;
    writeIfLarge();
    announceChanges();
    publishStatus();
    publishRows();
  }

  /** To write the pieces of a large command, and then their deletions, would double its cost. */
  private void writeIfLarge() {
    long excess = parts.overlay.bytes() - memory.unwrittenBytes();
    if (excess >= 0
        && !(excess < parts.uploads.recentBytes()
            && memory.tryBorrow(parts.keys.shard(), excess))) {
      write();
    }
  }

  private void announceChanges() {
    link.promises().onApplied(applied, parts.counters.passed(), parts.reservation);
    link.offsetClock().follow(parts.counters.clock());
    if (link.isWatched() && parts.counters.passed() > announcedOffset) {
      link.announce(parts.recent.after(announcedOffset));
    }
    announcedOffset = parts.counters.passed();
  }

  private void write() {
    if (written < applied || parts.overlay.bytes() > 0) {
      parts.counters.store();
      parts.sessions.store();
      parts.digest.store();
      parts.space.store();
      parts.overlay.putLongs(parts.keys.applied(), applied);
      parts.overlay.write();
      written = applied;
      memory.giveBack(parts.keys.shard());
      parts.uploads.afterWrite();
      parts.streams.afterWrite();
      parts.filters.afterWrite();
    }
  }

  @Override
  public long durableIndex() {
    write();
    publishStatus(); // the write may have begun a filter
    return durability.upTo(written);
  }

  /** Returns about how many bytes of the database's files belong to this shard. */
  public long sizeBytes() {
    return parts.keys.sizeIn(database);
  }

  @Override
  public void destroy() {
    memory.remove(parts.keys.shard());
    link.cuts().endAll();
    link.leases().clear();
    parts.overlay.forget();
    parts.streams.reset();

    durability.begin();
    parts.transfer.discard();
    parts.log.read();
    parts.rows.read();
    parts.views.read();
    publishNoRows();
  }

  @Override
  public FrozenState freeze() {
    while (parts.erasedEvents.hasWork()) { // the receiver may have scrubbed its files already
      parts.erasedEvents.step(this::write);
    }
    if (link.sendsBlocks() || parts.staged.hasAny()) { // staged events have no form of level 7
      write();
      return parts.transfer.freeze(ShardStream::new);
    }
    parts.log.indexAll();
    write();
    return parts.transfer.freeze(
        (keys, frozen) -> new Level7Stream(keys, parts.counters.shards(), frozen));
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    parts.overlay.forget();
    durability.begin();
    parts.transfer.restore(snapshot);
    readState();
    announceChanges();
  }
}
