package io.troupe.sharding.internal.data.copy;

import io.troupe.persistence.JournalException;
import io.troupe.sharding.internal.admin.job.Blocking;
import io.troupe.sharding.internal.data.export.Scope;
import io.troupe.sharding.internal.node.StoreNode;
import io.troupe.sharding.internal.plugins.journal.Results;
import io.troupe.sharding.internal.plugins.journal.StateStorage;
import io.troupe.sharding.internal.proto.backup.BackupRecord;
import io.troupe.sharding.internal.proto.backup.History;
import io.troupe.sharding.internal.proto.backup.RememberedEntity;
import io.troupe.sharding.internal.proto.store.Append;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Claim;
import io.troupe.sharding.internal.proto.store.Command;
import io.troupe.sharding.internal.proto.store.Criteria;
import io.troupe.sharding.internal.proto.store.DeleteEvents;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.Item;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import io.troupe.sharding.internal.proto.store.ReadSnapshot;
import io.troupe.sharding.internal.proto.store.ReadState;
import io.troupe.sharding.internal.proto.store.Remember;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.SaveSnapshot;
import io.troupe.sharding.internal.proto.store.Snapshot;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.client.Shards;
import io.troupe.sharding.internal.shard.machine.backup.RowRecords;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import troupe.shaded.protobuf.InvalidProtocolBufferException;
import troupe.shaded.protobuf.Parser;

/**
 * The running store as the destination of an import. It uses the commands of the plugins, so events
 * get new offsets, and reach live queries and backups. It replaces and deletes nothing.
 */
final class StoreDestination implements Destination {
  /** An entity that recovers between a claim and the write needs another claim. */
  private static final int MAX_CLAIMS = 3;

  private final StoreNode store;
  private final Shards shards;

  /** Runs ahead of the offsets of all earlier writes, so that shards agree on their order. */
  private final AtomicLong clock = new AtomicLong();

  StoreDestination(StoreNode store, Shards shards) {
    this.store = store;
    this.shards = shards;
  }

  @Override
  public boolean takes(BackupRecord record) {
    return !RowRecords.includes(record); // a RowImport takes those
  }

  @Override
  public boolean wouldReplay(String id, EventRecord event) {
    return true;
  }

  @Override
  public long highest(String id) {
    return Results.newest(Blocking.await(shards.of(id).newest(id, 0)));
  }

  @Override
  public boolean has(String id, EventRecord event) {
    long number = event.getEvent().getSequenceNr();
    return firstEvent(id, number, number)
        .filter(item -> parse(item, EventRecord.parser()).getEvent().equals(event.getEvent()))
        .isPresent();
  }

  private Optional<Item> firstEvent(String id, long from, long to) {
    return first(
        id,
        Query.newBuilder()
            .setEvents(ReadEvents.newBuilder().setPersistenceId(id).setFrom(from).setTo(to)));
  }

  @Override
  public void skipDeleted(History history, long stored) {
    String id = history.getPersistenceId();
    long to = history.getDeletedTo();
    if (stored == 0) {
      DeleteEvents.Builder start =
          DeleteEvents.newBuilder().setPersistenceId(id).setTo(to).setIsStart(true);
      require(write(id, Command.newBuilder().setDeleteEvents(start)));
    } else if (stored < to || firstEvent(id, 1, to).isPresent()) {
      throw new RefusedIdException(
          "the store has events that cannot be compared, as the file has deleted them");
    }
  }

  @Override
  public void requireContinuable(String id) {
    new StoreRows(store.run(), shards)
        .read(
            id,
            page -> {
              if (page.stream().anyMatch(delivery -> delivery.getHeld() == 0)) {
                throw new RefusedIdException(
                    "the store has some of its events, and sends or timers that the later events"
                        + " may have ended");
              }
            });
  }

  @Override
  public void append(String id, long after, List<EventRecord> events) {
    int from = 0;
    for (int to = 1; to <= events.size(); to++) {
      String writer = events.get(from).getWriter();
      if (to == events.size() || !events.get(to).getWriter().equals(writer)) {
        Append.Builder append =
            Append.newBuilder()
                .setPersistenceId(id)
                .setWriter(writer)
                .setRun(store.run().id())
                .setAfter(from == 0 ? after : events.get(from - 1).getEvent().getSequenceNr());
        events.subList(from, to).forEach(event -> append.addEvents(event.getEvent()));
        append(append);
        from = to;
      }
    }
  }

  /** Claims the id only if an actor has recovered it, and has stored nothing since. */
  private void append(Append.Builder append) {
    String id = append.getPersistenceId();
    append.setClock(advanceClock(append.getEventsCount()));
    Reply reply = write(id, Command.newBuilder().setAppend(append));
    for (int claims = 0;
        reply.hasRefused() && claims < MAX_CLAIMS && highest(id) == append.getAfter();
        claims++) {
      Claim.Builder claim =
          Claim.newBuilder()
              .setPersistenceId(id)
              .setClaim(store.run().newRequest())
              .setRun(store.run().id());
      require(write(id, Command.newBuilder().setClaim(claim)));
      reply = write(id, Command.newBuilder().setAppend(append));
    }
    advanceClock(append.getEventsCount()); // the shard may have taken a later write first
    require(reply);
  }

  private long advanceClock(int events) {
    return clock.updateAndGet(last -> Math.max(last, store.run().currentMicros()) + events)
        - events;
  }

  /** A shard has checked that each write follows the one before. */
  @Override
  public void finish(History history, long replayed) {
    long stored = highest(history.getPersistenceId());
    if (stored < history.getHighest()) {
      throw new RefusedIdException("the store has its events only up to number " + stored);
    }
  }

  @Override
  public boolean save(BackupRecord record) {
    String id = Scope.idOf(record);
    if (record.hasRemembered()) {
      RememberedEntity entity = record.getRemembered();
      require(
          write(
              id,
              Command.newBuilder()
                  .setRemember(
                      Remember.newBuilder()
                          .setType(entity.getType())
                          .addEntityIds(entity.getEntityId()))));
      return true;
    }
    return record.hasSnapshot()
        ? save(id, record.getSnapshot().getSnapshot())
        : save(id, record.getState().getState());
  }

  /** A later snapshot in the store makes this one needless. */
  private boolean save(String id, Snapshot snapshot) {
    Criteria.Builder sameOrLater =
        Criteria.newBuilder()
            .setMinSequenceNr(snapshot.getSequenceNr())
            .setMaxSequenceNr(Long.MAX_VALUE)
            .setMaxTimestamp(Long.MAX_VALUE);
    Optional<Snapshot> stored =
        first(
                id,
                Query.newBuilder()
                    .setSnapshot(
                        ReadSnapshot.newBuilder().setPersistenceId(id).setCriteria(sameOrLater)))
            .map(item -> parse(item, Snapshot.parser()));
    if (stored.isEmpty()) {
      require(
          write(
              id,
              Command.newBuilder()
                  .setSaveSnapshot(
                      SaveSnapshot.newBuilder().setPersistenceId(id).setSnapshot(snapshot))));
    } else if (stored.get().getSequenceNr() == snapshot.getSequenceNr()
        && !stored.get().getState().equals(snapshot.getState())) {
      throw new RefusedIdException(
          "the store has another snapshot with number " + snapshot.getSequenceNr());
    }
    return stored.isEmpty();
  }

  private boolean save(String id, StateRecord state) {
    Optional<StateRecord> stored = stateOf(id);
    if (stored.isEmpty()) {
      ChangeState.Builder change =
          ChangeState.newBuilder()
              .setPersistenceId(id)
              .setIsStart(true)
              .setRevision(state.getRevision())
              .setChange(store.run().newRequest())
              .setTimestamp(state.getTimestamp())
              .setTag(state.getTag());
      require(
          write(
              id,
              Command.newBuilder()
                  .setChangeState(state.hasState() ? change.setState(state.getState()) : change)));
    } else if (stored.get().getRevision() != state.getRevision()
        || !stored.get().getState().equals(state.getState())) {
      throw new RefusedIdException(
          "the store has another state, at revision " + stored.get().getRevision());
    }
    return stored.isEmpty();
  }

  /** Returns whether an id has a state, which may be a deleted one. */
  boolean hasState(String id) {
    return stateOf(id).isPresent();
  }

  private Optional<StateRecord> stateOf(String id) {
    return first(id, Query.newBuilder().setState(ReadState.newBuilder().setPersistenceId(id)))
        .map(StateStorage::parse);
  }

  private Optional<Item> first(String id, Query.Builder query) {
    return Blocking.await(shards.of(id).read(query.build())).getItemsList().stream().findFirst();
  }

  private Reply write(String id, Command.Builder command) {
    return Blocking.await(shards.of(id).write(command.build()));
  }

  static void require(Reply reply) {
    if (reply.hasRefused()) {
      throw new RefusedIdException(
          "it was in use during the import: " + reply.getRefused().getMessage());
    }
  }

  private static <M> M parse(Item item, Parser<M> parser) {
    try {
      return parser.parseFrom(item.getBytes());
    } catch (InvalidProtocolBufferException e) {
      throw new JournalException.Damaged(
          "a record of " + item.getPersistenceId() + " is not readable", e);
    }
  }
}
