package io.troupe.sharding.internal.shard.machine;

import io.troupe.actors.DiskStateMachine;
import io.troupe.actors.FrozenState;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.DeleteEvents;
import io.troupe.sharding.internal.proto.store.DeleteSnapshots;
import io.troupe.sharding.internal.proto.store.MendEntity;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Part;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.Request;
import io.troupe.sharding.internal.proto.store.SaveSnapshot;
import io.troupe.sharding.internal.shard.machine.backup.Holds;
import io.troupe.sharding.internal.shard.machine.backup.LoadedRecords;
import io.troupe.sharding.internal.shard.machine.backup.Loading;
import io.troupe.sharding.internal.shard.machine.purge.DeletedEventsPurge;
import io.troupe.sharding.internal.shard.machine.purge.ErasedEventsPurge;
import io.troupe.sharding.internal.shard.machine.purge.ErasedIds;
import io.troupe.sharding.internal.shard.machine.purge.FreedSpace;
import io.troupe.sharding.internal.shard.machine.records.ChangeIndex;
import io.troupe.sharding.internal.shard.machine.records.CommandTraits;
import io.troupe.sharding.internal.shard.machine.records.CommandTraits.Trait;
import io.troupe.sharding.internal.shard.machine.records.CopiedStreams;
import io.troupe.sharding.internal.shard.machine.records.Counters;
import io.troupe.sharding.internal.shard.machine.records.Events;
import io.troupe.sharding.internal.shard.machine.records.Guests;
import io.troupe.sharding.internal.shard.machine.records.Mends;
import io.troupe.sharding.internal.shard.machine.records.OffsetIndex;
import io.troupe.sharding.internal.shard.machine.records.RecentChanges;
import io.troupe.sharding.internal.shard.machine.records.Remembered;
import io.troupe.sharding.internal.shard.machine.records.Replies;
import io.troupe.sharding.internal.shard.machine.records.Reservation;
import io.troupe.sharding.internal.shard.machine.records.ShardReader;
import io.troupe.sharding.internal.shard.machine.records.Snapshots;
import io.troupe.sharding.internal.shard.machine.records.StateIndex;
import io.troupe.sharding.internal.shard.machine.records.States;
import io.troupe.sharding.internal.shard.machine.records.Streams;
import io.troupe.sharding.internal.shard.machine.records.Uploads;
import io.troupe.sharding.internal.shard.machine.records.WaitingDeliveries;
import io.troupe.sharding.internal.shard.machine.rows.RowFilters;
import io.troupe.sharding.internal.shard.machine.rows.ShardRows;
import io.troupe.sharding.internal.shard.machine.rows.StoredReceipts;
import io.troupe.sharding.internal.shard.machine.storage.Digest;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import io.troupe.sharding.internal.shard.machine.views.ShardViews;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * The state machine of a shard's group. Its state lies in a database that all shards of the node
 * share, and says up to which index of the group's log it is complete.
 *
 * <p>What was applied is written when it has become much, or when somebody is to read it. Until
 * then it is in memory and in the group's log, which is kept from the last durable index on.
 */
public final class ShardMachine implements DiskStateMachine<Command, Query, Reply> {
  private static final Reply UPLOAD_LOST =
      Replies.refused(Refused.Reason.UPLOAD_LOST, "pieces of the command are missing");

  private static final Reply DROPPED = Replies.done(1);

  /** A refusal only for the session, which thereby answers a repeated drop as it did the first. */
  private static final Reply NOT_WAITING =
      Replies.refused(Refused.Reason.NOT_NEXT, "no such send or timer waits");

  /**
   * Leaders pause between their frames, but other nodes' leaders do not know this disk. So if the
   * writers are further ahead than this, the machine itself waits.
   */
  private static final Duration MAX_AHEAD = Duration.ofSeconds(1);

  private final StateDatabase database;
  private final ShardKeys keys;
  private final Overlay overlay;
  private final Counters counters;
  private final Reservation reservation;
  private final Streams streams;
  private final OffsetIndex offsetIndex;
  private final RecentChanges recent;
  private final ChangeIndex changes;
  private final Holds holds;
  private final Events events;
  private final Snapshots snapshots;
  private final States states;
  private final Mends mends;
  private final RowFilters filters;
  private final ShardRows rows;
  private final ShardViews views;
  private final Remembered remembered;
  private final Uploads uploads;
  private final FreedSpace space;
  private final DeletedEventsPurge purge;
  private final ErasedEventsPurge erasedEvents;
  private final ErasedIds erasedIds;
  private final Loading loading;
  private final ShardReader reader;
  private final Durability durability;
  private final Transfer transfer;
  private final Sessions sessions;
  private final Digest digest;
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
    this.keys = new ShardKeys(shard);
    this.overlay = new Overlay(database);
    this.counters = new Counters(keys, shards, overlay);
    this.streams = new Streams(keys, database, overlay, counters, memory::cacheBytes);
    this.offsetIndex = new OffsetIndex(keys, shards, overlay, database, counters);
    this.digest = new Digest(keys, overlay);
    this.sessions = new Sessions(keys, overlay);
    this.reservation = new Reservation(keys, shards, overlay, counters);
    this.recent = new RecentChanges(counters, shards, memory.heap());
    StateIndex stateIndex = new StateIndex(keys, overlay, database);
    this.changes = new ChangeIndex(keys, overlay);
    this.holds = new Holds(keys, overlay, counters, changes, link.cuts());
    this.events =
        new Events(keys, overlay, streams, counters, offsetIndex, digest, recent, changes);
    this.snapshots = new Snapshots(keys, overlay, events, streams, digest, changes);
    this.states =
        new States(
            keys,
            overlay,
            events,
            digest,
            counters,
            stateIndex,
            recent,
            changes,
            link.leases()::onStored);
    this.mends = new Mends(keys, overlay, digest, events, snapshots, states, link.entityHolds());
    this.views = new ShardViews(keys, overlay, digest, streams);
    this.filters = new RowFilters(database, overlay, memory.filters());
    this.rows =
        new ShardRows(
            keys,
            shards,
            overlay,
            counters,
            digest,
            streams,
            changes,
            views,
            link.dueFeed(),
            filters);
    this.remembered = new Remembered(keys, overlay, changes);
    this.uploads = new Uploads(keys, overlay);
    this.space = new FreedSpace(keys, database, overlay, digest);
    this.purge = new DeletedEventsPurge(keys, database, overlay, events, offsetIndex, space);
    this.loading =
        new Loading(
            keys,
            overlay,
            counters,
            digest,
            recent,
            new LoadedRecords(
                keys,
                overlay,
                counters,
                digest,
                events,
                offsetIndex,
                stateIndex,
                purge,
                streams,
                rows));
    this.erasedEvents = new ErasedEventsPurge(keys, database, overlay, offsetIndex);
    this.erasedIds =
        new ErasedIds(
            keys, overlay, events, snapshots, states, rows, uploads, erasedEvents, changes);
    this.reader =
        new ShardReader(
            keys,
            database,
            overlay,
            this::write,
            events,
            streams,
            counters,
            offsetIndex,
            stateIndex,
            mends);
    this.transfer = new Transfer(keys, database);
    this.durability = durability;
    this.link = link;
    this.memory = memory;
    if (storedIndex() == 0) {
      transfer.discard(); // what a deletion or a restoration that was interrupted has left
    }
    readState();
  }

  /** Takes from the database what is kept in memory, too. */
  private void readState() {
    counters.read();
    streams.reset();
    offsetIndex.reset();
    recent.stop();
    announcedOffset = 0;
    reservation.read();
    loading.read();
    sessions.read();
    events.read();
    digest.read();
    space.read();
    erasedEvents.read();
    changes.read();
    holds.read();
    rows.read();
    views.read();
    applied = storedIndex();
    written = applied;
    purge.wake();
    publishStatus();
    publishNoRows();
    publishRows();
    readLeases();
  }

  /** The timeout of a lease that a restore has loaded begins when the shard is opened. */
  private void readLeases() {
    link.leases().clear();
    if (!loading.isLoading()) {
      states.announceLeases();
    }
  }

  private void publishNoRows() {
    link.publish(WaitingDeliveries.NONE, WaitingDeliveries.NEVER, Optional::empty);
    link.publish(StoredReceipts.NONE);
    link.publish(rows.storedCalls());
  }

  /** Rows that a restore has loaded are neither delivered nor expire before the shard is opened. */
  private void publishRows() {
    link.publish(rows.storedCalls());
    if (!loading.isLoading() && rows.takeHasChanged()) {
      link.publish(rows.storedReceipts());
      link.publish(rows.waitingDeliveries(), rows.oldestWait(), rows.oldestDelivery());
    }
    if (loading.isLoading()) {
      rows.withholdDue();
    } else {
      rows.publishDue();
    }
    if (!loading.isLoading() && views.takeHasNewWork()) {
      link.announceViews();
    }
  }

  private void publishStatus() {
    link.publish(
        new ReplicaLink.Status(
            applied > 0 && hasSpaceToFree(), // without a state, its leader would be asked
            erasedEvents.hasWork(),
            digest.hasChanged(),
            digest.checkpointIndex(),
            digest.checkpointDigest()));
  }

  private boolean hasSpaceToFree() {
    return purge.hasWork() || erasedEvents.hasWork() || (filters.hasWork() && !loading.isLoading());
  }

  private long storedIndex() {
    return Durability.indexIn(overlay.get(keys.applied()));
  }

  @Override
  public Reply apply(Command command, long index) {
    Reply reply = holds.defers(command) ? holds.status() : carryOut(command, index);
    noteIfErased(command, index);
    Command inner = command.hasRequest() ? command.getRequest().getCommand() : command;
    if (CommandTraits.has(inner, Trait.COUNTS_AS_CHANGE)) {
      digest.decided(reply);
    }
    return inner.hasDropDelivery() && reply.getRefused().getReason() == Refused.Reason.NOT_NEXT
        ? Replies.DONE
        : reply;
  }

  private void noteIfErased(Command command, long index) {
    if (erasedIds.isAnyNamedBy(command)) {
      link.erasedTraces().add(index);
    }
  }

  private Reply carryOut(Command command, long index) {
    if (loading.defers(command)) { // before a session notes it, so that it can be sent again
      return loading.refusal();
    }
    return switch (command.getBodyCase()) {
      case LOAD -> {
        views.startOver();
        Reply reply = loading.apply(command.getLoad());
        readLeases();
        yield reply;
      }
      case CLAIM -> events.claim(command.getClaim());
      case CLAIM_TYPE -> events.claim(command.getClaimType());
      case APPEND -> events.append(command.getAppend(), rows);
      case DELETE_EVENTS -> {
        purge.wake();
        DeleteEvents delete = command.getDeleteEvents();
        yield deleting(
            delete.getPersistenceId(), delete.getRun(), delete.getActor(), events.delete(delete));
      }
      case COPY_EVENTS -> {
        purge.wake();
        Reply reply = CopiedStreams.store(command.getCopyEvents(), events);
        command
            .getCopyEvents()
            .getPartsList()
            .forEach(
                part ->
                    changingHistory(
                        part.getAppend().getPersistenceId(), /* keepsState= */ false, reply));
        yield reply;
      }
      case SAVE_SNAPSHOT -> apply(command.getSaveSnapshot());
      case DELETE_SNAPSHOTS -> {
        DeleteSnapshots delete = command.getDeleteSnapshots();
        yield deleting(
            delete.getPersistenceId(),
            delete.getRun(),
            delete.getActor(),
            snapshots.delete(delete));
      }
      case CHANGE_STATE -> states.change(command.getChangeState(), rows);
      case WRITE_ROWS -> events.write(command.getWriteRows(), rows);
      case END_ATTEMPTS -> rows.endAttempts(command.getEndAttempts());
      case DROP_DELIVERY -> rows.drop(command.getDropDelivery()) ? DROPPED : NOT_WAITING;
      case PAUSE_CALLS -> rows.pause(command.getPauseCalls());
      case EXPIRE_RECEIPTS -> rows.expire(command.getExpireReceipts());
      case IMPORT_ROWS -> rows.importRows(command.getImportRows());
      case KEEP_VIEWS -> views.keep(command.getKeepViews());
      case REBUILD_ROWS -> views.rebuild(command.getRebuildRows());
      case DROP_VIEW -> views.drop(command.getDropView());
      case INDEX_STATES -> states.indexOlder();
      case PASS_OFFSET -> {
        reservation.apply(command.getPassOffset());
        yield Replies.DONE;
      }
      case PREFACE -> {
        reservation.apply(command.getPreface());
        yield Replies.DONE;
      }
      case REMEMBER -> remembered.change(command.getRemember());
      case CUT_STEP -> holds.apply(command.getCutStep());
      case ERASE -> erasedIds.erase(command.getErase().getPersistenceId());
      case ERASE_ENTITY -> {
        link.erased(command.getEraseEntity().getType(), command.getEraseEntity().getEntityId());
        yield erasedIds.forget(command.getEraseEntity());
      }
      case MEND -> apply(command.getMend());
      case HOLD_ENTITY -> {
        link.entityHolds().apply(command.getHoldEntity());
        yield Replies.DONE;
      }
      case PART -> apply(command.getPart(), index);
      case REQUEST -> apply(command.getRequest(), index);
      case CHECKPOINT -> {
        digest.checkpoint(command.getCheckpoint(), index);
        yield Replies.DONE;
      }
      case DIGEST_REPORT -> {
        digest.compare(command.getDigestReport());
        yield Replies.DONE;
      }
      case BODY_NOT_SET ->
          throw new IllegalStateException(
              "a command of a later release of Troupe: upgrade this node");
    };
  }

  /**
   * Only an entity's own snapshots and deletions are known to leave its state as it is, and only if
   * it has the stored state.
   */
  private boolean keepsState(String id, long run, long actor) {
    return run != 0 && actor == 0 && !events.stream(id).getIsCutUnseen();
  }

  /**
   * An entity that runs while others cut its history is stopped, so that it recovers what is left.
   * An entity is not stopped for its own child, which would end with it.
   */
  private Reply deleting(String id, long run, long actor, Reply reply) {
    boolean hasViews = views.includesTypeOf(id);
    boolean isCut = reply.hasDone() && actor != 0 && snapshots.noteIfCut(id, hasViews);
    if (isCut && hasViews && actor != Guests.OWN_ENTITY) {
      link.mended(id);
    }
    return changingHistory(id, keepsState(id, run, actor), reply);
  }

  /**
   * Another actor's snapshot may have another state, so a running entity with rows recovers again.
   * That actor may as well be a reader, so the entity is passivated, and loses no message.
   */
  private Reply apply(SaveSnapshot save) {
    String id = save.getPersistenceId();
    long actor = save.getActor();
    Reply reply = snapshots.save(save);
    if (reply.hasDone() && actor != 0 && actor != Guests.OWN_ENTITY && views.includesTypeOf(id)) {
      events.noteUnseenChange(id);
      link.gotSnapshot(id);
    }
    return changingHistory(id, keepsState(id, save.getRun(), actor), reply);
  }

  private Reply changingHistory(String id, boolean keepsState, Reply reply) {
    if (reply.hasDone()) {
      views.historyChanged(id, keepsState);
    }
    return reply;
  }

  private Reply apply(MendEntity mend) {
    Reply reply =
        changingHistory(mend.getPersistenceId(), /* keepsState= */ false, mends.apply(mend, rows));
    if (reply.hasDone()) {
      link.mended(mend.getPersistenceId());
      link.entityHolds().end(mend.getPersistenceId()); // last, or the mend could stop a new actor
    }
    return reply;
  }

  private Reply apply(Request request, long index) {
    digest.begin();
    Command command = request.getCommand();
    if (request.getClock() != 0) {
      counters.advanceTo(request.getClock());
    }
    Reply reply =
        sessions.answer(request, index, () -> carryOut(command, index), () -> repeated(command));
    long own = OffsetClock.timeOf(command);
    return command.hasCopyEvents() || (Counters.ticksAt(own) > 0 && counters.clock() > own)
        ? reply.toBuilder().setClock(counters.clock()).build()
        : reply;
  }

  /** Answers a command that was carried out before. */
  private Reply repeated(Command command) {
    return switch (command.getBodyCase()) {
      case CLAIM -> events.repeatedClaim(command.getClaim());
      case LOAD -> loading.status();
      case ERASE -> erasedIds.wasErased(command.getErase().getPersistenceId());
      case DROP_DELIVERY -> DROPPED;
      case APPEND, SAVE_SNAPSHOT, CHANGE_STATE, COPY_EVENTS, MEND, HOLD_ENTITY -> Replies.DONE;
      case DELETE_EVENTS, DELETE_SNAPSHOTS, ERASE_ENTITY, REMEMBER, CLAIM_TYPE -> Replies.DONE;
      case WRITE_ROWS, IMPORT_ROWS, END_ATTEMPTS, EXPIRE_RECEIPTS, PAUSE_CALLS -> Replies.DONE;
      case KEEP_VIEWS, REBUILD_ROWS, DROP_VIEW, INDEX_STATES, CUT_STEP, PASS_OFFSET -> Replies.DONE;
      case PREFACE, CHECKPOINT, DIGEST_REPORT, PART, REQUEST, BODY_NOT_SET -> Replies.DONE;
    };
  }

  private Reply apply(Part part, long index) {
    if (!uploads.put(part)) {
      return UPLOAD_LOST;
    }
    if (!part.getLast()) {
      return Replies.DONE;
    }
    Optional<Command> whole = uploads.finish(part);
    Reply reply = whole.map(it -> carryOut(it, index)).orElse(UPLOAD_LOST);
    whole.ifPresent(it -> noteIfErased(it, index));
    return reply;
  }

  @Override
  public Reply query(Query query) {
    if (loading.defers(query)) {
      return loading.refusal();
    } else if (query.hasLoadStatus()) {
      return loading.status();
    } else if (query.hasChanges()) {
      return Reply.newBuilder().setChanges(recent.after(query.getChanges().getAfter())).build();
    } else if (query.hasHold()) {
      return holds.status();
    } else if (!query.hasFreeSpace()) {
      return rows.answer(query)
          .or(() -> answerFromViews(query))
          .orElseGet(() -> reader.answer(query, link.largeItems()));
    }
    if (erasedEvents.hasWork()) {
      erasedEvents.step(this::write);
    } else if (purge.hasWork()) {
      purge.step(this::write);
    }
    filters.step();
    waitIfFarAhead();
    publishStatus();
    return Reply.newBuilder().setPage(Page.newBuilder().setIsEnd(!hasSpaceToFree())).build();
  }

  private Optional<Reply> answerFromViews(Query query) {
    Optional<Reply> reply = views.answer(query);
    if (reply.isPresent() && overlay.slowsScans()) {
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
    if (overlay.bytes() >= memory.unwrittenBytes()) {
      write();
      waitIfFarAhead();
    }
    announceChanges();
    publishStatus();
    publishRows();
  }

  @Override
  public Duration writePause() {
    return database.writePause();
  }

  private void waitIfFarAhead() {
    LockSupport.parkNanos(writePause().minus(MAX_AHEAD).toNanos());
  }

  private void announceChanges() {
    link.promises().onApplied(applied, counters.passed(), reservation);
    link.offsetClock().follow(counters.clock());
    if (link.isWatched() && counters.passed() > announcedOffset) {
      link.announce(recent.after(announcedOffset));
    }
    announcedOffset = counters.passed();
  }

  private void write() {
    if (written < applied || overlay.bytes() > 0) {
      counters.store();
      sessions.store();
      digest.store();
      space.store();
      overlay.putLongs(keys.applied(), applied);
      overlay.write();
      written = applied;
      streams.afterWrite();
      filters.afterWrite();
    }
  }

  @Override
  public long durableIndex() {
    write();
    publishStatus(); // the write may have begun a filter
    return durability.upTo(written);
  }

  @Override
  public void destroy() {
    memory.remove(keys.shard());
    link.cuts().endAll();
    link.leases().clear();
    overlay.forget();
    streams.reset();
    offsetIndex.reset();
    durability.begin();
    transfer.discard();
    rows.read();
    views.read();
    publishNoRows();
  }

  @Override
  public FrozenState freeze() {
    while (erasedEvents.hasWork()) { // the receiver may have scrubbed its files already
      erasedEvents.step(this::write);
    }
    write();
    return transfer.freeze();
  }

  @Override
  public void restore(InputStream snapshot) throws IOException {
    overlay.forget();
    durability.begin();
    transfer.restore(snapshot);
    readState();
    announceChanges();
  }
}
