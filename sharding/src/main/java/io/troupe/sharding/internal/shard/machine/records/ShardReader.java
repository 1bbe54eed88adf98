package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.proto.store.Done;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.Query;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.proto.store.ReadEvents;
import io.troupe.sharding.internal.proto.store.ReadIds;
import io.troupe.sharding.internal.proto.store.ReadNewest;
import io.troupe.sharding.internal.proto.store.ReadRemembered;
import io.troupe.sharding.internal.proto.store.ReadSnapshot;
import io.troupe.sharding.internal.proto.store.ReadStateIds;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.machine.blocks.DeadEvents;
import io.troupe.sharding.internal.shard.machine.blocks.EventAddress;
import io.troupe.sharding.internal.shard.machine.blocks.EventLog;
import io.troupe.sharding.internal.shard.machine.blocks.EventReader;
import io.troupe.sharding.internal.shard.machine.blocks.PackedEvent;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Answers queries. Events are read with what waits in memory; for other answers, that is written
 * first if it may be part of them.
 */
public final class ShardReader {
  private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

  /** A page of ids ends when so many bytes of their states were read. */
  private static final int MAX_STATE_BYTES = 4 << 20;

  private static final int ADDRESSES_AT_ONCE = 256;

  private final ShardKeys keys;
  private final StateDatabase database;
  private final Overlay overlay;
  private final Runnable write;
  private final Events events;
  private final Streams streams;
  private final Counters counters;
  private final EventLog log;
  private final DeadEvents dead;
  private final StateIndex stateIndex;
  private final Mends mends;

  /**
   * @param write writes all changes of the overlay
   */
  public ShardReader(
      ShardKeys keys,
      StateDatabase database,
      Overlay overlay,
      Runnable write,
      Events events,
      Streams streams,
      Counters counters,
      EventLog log,
      DeadEvents dead,
      StateIndex stateIndex,
      Mends mends) {
    this.mends = mends;
    this.stateIndex = stateIndex;
    this.keys = keys;
    this.database = database;
    this.overlay = overlay;
    this.write = write;
    this.events = events;
    this.streams = streams;
    this.counters = counters;
    this.log = log;
    this.dead = dead;
  }

  public Reply answer(Query query, LargeItems largeItems) {
    PageBuilder page =
        new PageBuilder(keys.shard(), query, largeItems, overlay.limit(PageBuilder.MAX_ITEMS));
    if (page.addContinued()) {
      return reply(page.build(false));
    }
    return switch (query.getBodyCase()) {
      case EVENTS -> {
        String id = query.getEvents().getPersistenceId();
        yield events.isTakenOver(id, query.getEvents().getRun())
            ? Replies.refused(Refused.Reason.NOT_NEXT, Events.takenOver(id))
            : reply(events(query.getEvents(), page).setMendedAt(mends.rewoundUpTo(id)));
      }
      case BY_OFFSET -> reply(byOffset(query.getByOffset(), page));
      case IDS -> reply(ids(query.getIds(), page));
      case SNAPSHOT -> reply(snapshot(query.getSnapshot(), page));
      case STATE -> reply(state(query.getState().getPersistenceId(), page));
      case REMEMBERED -> reply(remembered(query.getRemembered(), page));
      case NEWEST -> newest(query.getNewest());
      case KEPT_DELETIONS -> Reply.newBuilder().setKeptDeletions(events.kept().list()).build();
      case STATE_IDS -> reply(stateIds(query.getStateIds(), page));
      case MEND_STATUS -> {
        String id = query.getMendStatus().getPersistenceId();
        page.add(id, 0, 0, ByteBuffer.wrap(mends.status(id).toByteArray()));
        yield reply(page.build(true));
      }
      case LOAD_STATUS,
          FREE_SPACE,
          REPLICA_LOAD,
          CHANGES,
          HOLD,
          DUE,
          KEYS,
          DELIVERIES,
          EXPIRING,
          WAITING_SENDS,
          CALLS,
          STUCK,
          VIEW,
          ENTITIES,
          OUTDATED,
          KEPT_VIEWS,
          BODY_NOT_SET ->
          throw new IllegalArgumentException(
              "a query of a later release of Troupe: upgrade this node");
    };
  }

  private Reply newest(ReadNewest query) {
    String id = query.getPersistenceId();
    StreamRecord stream = events.stream(id);
    boolean isByType = query.getTerm() != 0;
    if ((query.getClaim() != 0 && query.getClaim() != stream.getClaim())
        || (isByType && !events.isOwnedByType(id, query.getTerm()))) {
      return Replies.refused(Refused.Reason.NOT_NEXT, Events.takenOver(id));
    }
    Done.Builder done =
        Events.endOf(stream)
            .setNeedsClaim(isByType && (stream.getGuestsCount() > 0 || stream.getIsCutUnseen()))
            .setHasNoSnapshot(isByType && !streams.mayHaveSnapshotFrom(id, 0));
    if (query.getIsForCopy()) {
      done.setDeletedTo(stream.getDeletedTo())
          .setCopiedFrom(stream.getCopiedFrom())
          .setWasErased(events.erasedNumber(id).isPresent())
          .setHasNoErasedIds(query.getAsksForErasures() && !events.hasErasedIds());
    }
    return Reply.newBuilder().setDone(done).build();
  }

  private void writeChanges(byte[] prefix) {
    if (overlay.hasChanges(prefix)) {
      write.run();
    }
  }

  private Reply reply(Page.Builder page) {
    return Reply.newBuilder().setPage(page.setPassed(counters.passed())).build();
  }

  /** Each event names the one before it, so that a missing one is noticed. */
  private Page.Builder events(ReadEvents query, PageBuilder page) {
    String id = query.getPersistenceId();
    StreamRecord stream = events.stream(id);
    long from = Math.max(query.getFrom(), stream.getDeletedTo() + 1);
    long to = Math.min(query.getTo(), stream.getNewest());
    if (from > to) {
      return page.build(true).setCompleteTo(Math.max(0, to));
    }
    EventReader reader = log.reader();
    for (long last = from - 1; last < to; ) {
      List<EventAddress> addresses =
          reader.addressesAfter(stream, last, overlay.limit(ADDRESSES_AT_ONCE));
      if (addresses.isEmpty()) {
        throw keys.missing("event " + stream.getNewest() + " of an entity");
      }
      for (EventAddress address : addresses) {
        PackedEvent event = reader.require(address);
        if (address.sequenceNr() > last + 1 && event.record().getPrevious() > last) {
          throw keys.missing("event " + event.record().getPrevious() + " of an entity");
        }
        last = address.sequenceNr();
        if (last <= to && !page.add(id, last, 0, event.encodedRecord())) {
          return page.build(false);
        }
        if (last >= to) {
          break;
        }
      }
    }
    return page.build(true).setCompleteTo(to);
  }

  private Page.Builder byOffset(ReadByOffset query, PageBuilder page) {
    if (query.getOfStates()) {
      writeChanges(stateIndex.prefixOf(query));
      return stateIndex.read(query, page, counters.passed());
    }
    return new EventsByOffset(keys, overlay, events, log, dead, streams, mends, query, page)
        .read(counters.passed());
  }

  private Page.Builder ids(ReadIds query, PageBuilder page) {
    writeChanges(keys.allNames());
    long after = query.hasAfterId() ? numberOf(query.getAfterId()) : query.getAfter();
    boolean[] isEnd = {true};
    database.scan(
        keys.name(after + 1),
        (key, value) -> {
          boolean belongs = ShardKeys.hasPrefix(key, keys.allNames());
          if (belongs) {
            isEnd[0] =
                page.add(Events.nameIn(value.duplicate()), ShardKeys.lastLong(key), 0, EMPTY);
          }
          return belongs && isEnd[0];
        });
    return page.build(isEnd[0]);
  }

  private long numberOf(String id) {
    long number = events.stream(id).getNumber();
    return number != 0 ? number : events.erasedNumber(id).orElse(0L);
  }

  private Page.Builder stateIds(ReadStateIds query, PageBuilder page) {
    byte[] prefix = keys.state("");
    writeChanges(prefix);
    boolean[] isEnd = {true};
    long[] bytes = {0};
    database.scan(
        keys.state(query.getFrom()),
        (key, value) -> {
          boolean belongs = ShardKeys.hasPrefix(key, prefix);
          if (belongs) {
            bytes[0] += value.remaining();
            StateRecord state = Overlay.parse(value, StateRecord.parser());
            long revision = state.hasState() ? state.getRevision() : 0;
            isEnd[0] =
                page.add(ShardKeys.idInState(key), revision, 0, EMPTY)
                    && bytes[0] < MAX_STATE_BYTES;
          }
          return belongs && isEnd[0];
        });
    return page.build(isEnd[0]);
  }

  private Page.Builder remembered(ReadRemembered query, PageBuilder page) {
    byte[] prefix = keys.remembered(query.getType(), "");
    byte[] before = keys.remembered(query.getType(), query.getAfter());
    writeChanges(prefix);
    boolean[] isEnd = {true};
    database.scan(
        before,
        (key, value) -> {
          boolean belongs = ShardKeys.hasPrefix(key, prefix);
          if (belongs && !Arrays.equals(key, before)) {
            isEnd[0] = page.add(keys.entityIn(key, query.getType()), 0, 0, EMPTY);
          }
          return belongs && isEnd[0];
        });
    return page.build(isEnd[0]);
  }

  private Page.Builder snapshot(ReadSnapshot query, PageBuilder page) {
    String id = query.getPersistenceId();
    if (!streams.mayHaveSnapshotFrom(id, query.getCriteria().getMinSequenceNr())) {
      return page.build(true);
    }
    byte[] prefix = keys.snapshots(id);
    writeChanges(prefix);
    List<byte[]> matching = new ArrayList<>();
    database.scan(
        prefix,
        prefix,
        (key, value) -> {
          if (Snapshots.matches(key, query.getCriteria())) {
            matching.clear();
            matching.add(key);
          }
          return true;
        });
    for (byte[] key : matching) {
      ByteBuffer value =
          database.get(ShardKeys.content(key)).orElseThrow(() -> keys.missing("a snapshot"));
      page.add(id, ShardKeys.lastLongButOne(key), ShardKeys.lastLong(key), value);
    }
    return page.build(true);
  }

  private Page.Builder state(String id, PageBuilder page) {
    overlay
        .get(keys.state(id))
        .ifPresent(value ->
            page.add(
                id,
                Overlay.parse(value.duplicate(), StateRecord.parser()).getRevision(),
                0,
                value));
    return page.build(true);
  }
}
