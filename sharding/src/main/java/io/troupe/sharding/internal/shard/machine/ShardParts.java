package io.troupe.sharding.internal.shard.machine;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.shard.machine.backup.Holds;
import io.troupe.sharding.internal.shard.machine.backup.LoadedRecords;
import io.troupe.sharding.internal.shard.machine.backup.Loading;
import io.troupe.sharding.internal.shard.machine.blocks.DeadEvents;
import io.troupe.sharding.internal.shard.machine.blocks.EventLog;
import io.troupe.sharding.internal.shard.machine.blocks.StagedEvents;
import io.troupe.sharding.internal.shard.machine.purge.DeletedEventsPurge;
import io.troupe.sharding.internal.shard.machine.purge.ErasedEventsPurge;
import io.troupe.sharding.internal.shard.machine.purge.ErasedIds;
import io.troupe.sharding.internal.shard.machine.purge.FreedSpace;
import io.troupe.sharding.internal.shard.machine.records.ChangeIndex;
import io.troupe.sharding.internal.shard.machine.records.Counters;
import io.troupe.sharding.internal.shard.machine.records.Events;
import io.troupe.sharding.internal.shard.machine.records.Mends;
import io.troupe.sharding.internal.shard.machine.records.RecentChanges;
import io.troupe.sharding.internal.shard.machine.records.Remembered;
import io.troupe.sharding.internal.shard.machine.records.Reservation;
import io.troupe.sharding.internal.shard.machine.records.ShardReader;
import io.troupe.sharding.internal.shard.machine.records.Snapshots;
import io.troupe.sharding.internal.shard.machine.records.StateIndex;
import io.troupe.sharding.internal.shard.machine.records.States;
import io.troupe.sharding.internal.shard.machine.records.Streams;
import io.troupe.sharding.internal.shard.machine.records.Uploads;
import io.troupe.sharding.internal.shard.machine.rows.RowFilters;
import io.troupe.sharding.internal.shard.machine.rows.ShardRows;
import io.troupe.sharding.internal.shard.machine.storage.BlockKeys;
import io.troupe.sharding.internal.shard.machine.storage.Digest;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import io.troupe.sharding.internal.shard.machine.views.LeftOutDecisions;
import io.troupe.sharding.internal.shard.machine.views.ShardViews;

/** Makes the parts of a shard's state, and connects them. Belongs to the replica's thread. */
final class ShardParts {
  final ShardKeys keys;
  final Overlay overlay;
  final Counters counters;
  final Reservation reservation;
  final Streams streams;
  final EventLog log;
  final DeadEvents dead;
  final StagedEvents staged;
  final RecentChanges recent;
  final ChangeIndex changes;
  final Holds holds;
  final Sealing sealing;
  final Events events;
  final Snapshots snapshots;
  final States states;
  final Mends mends;
  final RowFilters filters;
  final ShardRows rows;
  final ShardViews views;
  final Remembered remembered;
  final Uploads uploads;
  final FreedSpace space;
  final DeletedEventsPurge purge;
  final ErasedEventsPurge erasedEvents;
  final ErasedIds erasedIds;
  final Loading loading;
  final ShardReader reader;
  final Transfer transfer;
  final Sessions sessions;
  final Digest digest;

  /**
   * @param write writes what was applied to the database
   */
  ShardParts(
      StateDatabase database,
      int shard,
      int shards,
      ShardMemory memory,
      ReplicaLink link,
      Runnable write) {
    this.keys = new ShardKeys(shard);
    this.overlay = new Overlay(database, memory.limits());
    this.counters = new Counters(keys, shards, overlay);
    this.streams = new Streams(keys, database, overlay, counters, memory::cacheBytes);
    BlockKeys blockKeys = new BlockKeys(keys);
    this.log = new EventLog(blockKeys, overlay);
    this.dead = new DeadEvents(blockKeys, overlay, log);
    this.staged = new StagedEvents(blockKeys, database, overlay, log);
    this.digest = new Digest(keys, overlay);
    this.sessions = new Sessions(keys, overlay);
    this.reservation = new Reservation(keys, shards, overlay, counters);
    this.recent = new RecentChanges(counters, shards, memory.heap());
    StateIndex stateIndex = new StateIndex(keys, overlay, database);
    this.changes = new ChangeIndex(keys, overlay);
    this.holds = new Holds(keys, overlay, counters, changes, link.cuts());
    this.sealing = new Sealing(keys, overlay);
    this.events = new Events(keys, overlay, streams, counters, log, digest, recent, changes);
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
    LeftOutDecisions leftOut = new LeftOutDecisions(keys, overlay, digest, link::publishLeftOut);
    this.views = new ShardViews(keys, overlay, digest, streams, leftOut);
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
    this.space = new FreedSpace(keys, database, overlay, digest, log, dead, link::room);
    this.purge = new DeletedEventsPurge(keys, overlay, events, dead, space);
    this.loading =
        new Loading(
            keys,
            database,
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
                log,
                staged,
                stateIndex,
                purge,
                streams,
                rows,
                leftOut));
    this.erasedEvents = new ErasedEventsPurge(keys, overlay, dead);
    this.erasedIds =
        new ErasedIds(
            keys, overlay, events, snapshots, states, rows, uploads, erasedEvents, changes);
    this.reader =
        new ShardReader(
            keys,
            database,
            overlay,
            write,
            events,
            streams,
            counters,
            log,
            dead,
            stateIndex,
            mends);
    this.transfer = new Transfer(keys, database);
  }

  /** Has each part take from the database what it keeps in memory, too. */
  void read() {
    counters.read();
    streams.reset();
    log.read();
    dead.read();
    staged.reset();
    recent.stop();
    reservation.read();
    loading.read();
    sessions.read();
    events.read();
    digest.read();
    space.read();
    erasedEvents.read();
    changes.read();
    holds.read();
    sealing.read();
    rows.read();
    views.read();
  }
}
