package io.troupe.sharding.internal.shard.machine.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.sharding.internal.base.LeaseIds;
import io.troupe.sharding.internal.proto.rows.Rows;
import io.troupe.sharding.internal.proto.store.ChangeState;
import io.troupe.sharding.internal.proto.store.Refused;
import io.troupe.sharding.internal.proto.store.Reply;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.machine.storage.Digest;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** The durable states of a shard's persistence ids. A deletion keeps its revision, for ever. */
public final class States {
  private static final int STATES_IN_STEP = 200;
  private static final int BYTES_IN_STEP = 1 << 20;
  private static final Reply ALL_INDEXED = Replies.done(1);

  private final ShardKeys keys;
  private final Overlay overlay;
  private final Events events;
  private final Digest digest;
  private final Counters counters;
  private final StateIndex index;
  private final RecentChanges recent;
  private final ChangeIndex changes;
  private final BiConsumer<String, StateRecord> onLease;

  /**
   * @param onLease is told of each state that is stored under the id of a lease
   */
  public States(
      ShardKeys keys,
      Overlay overlay,
      Events events,
      Digest digest,
      Counters counters,
      StateIndex index,
      RecentChanges recent,
      ChangeIndex changes,
      BiConsumer<String, StateRecord> onLease) {
    this.onLease = onLease;
    this.changes = changes;
    this.keys = keys;
    this.overlay = overlay;
    this.events = events;
    this.digest = digest;
    this.counters = counters;
    this.index = index;
    this.recent = recent;
  }

  public Reply change(ChangeState change, RowWriter rows) {
    byte[] key = keys.state(change.getPersistenceId());
    StateRecord newest =
        overlay.get(key, StateRecord.parser()).orElse(StateRecord.getDefaultInstance());
    long next = newest.getRevision() + 1;
    if (newest.getChange() == change.getChange()) {
      return Replies.DONE;
    }
    String id = change.getPersistenceId();
    if (events.isOutdated(id, change.getTerm(), change.getTermShard())) {
      return Replies.refused(Refused.Reason.NOT_NEXT, Events.outdated(id));
    }
    if (change.getIsStart()) {
      return start(change, newest, rows);
    }
    if (change.getRevision() != 0 && change.getRevision() != next) {
      return Replies.refused(
          Refused.Reason.NOT_NEXT,
          "revision "
              + change.getRevision()
              + " of the state of "
              + change.getPersistenceId()
              + " is refused: revision "
              + newest.getRevision()
              + " is stored, so the next is "
              + next
              + "; another writer was faster, or two actors use this persistence id");
    }
    Optional<Reply> refusedRows =
        change.hasRows() ? rows.refusal(id, change.getRows()) : Optional.empty();
    if (refusedRows.isPresent()) {
      return refusedRows.get();
    }
    StateRecord.Builder record = recordOf(change, next);
    if (!change.hasState()) {
      overlay.freed(newest.getSerializedSize());
      if (digest.isKept()) { // so that a query by that tag sees the deletion
        record.setTag(newest.getTag());
      }
    }
    put(id, newest, record);
    if (change.hasRows()) {
      rows.store(id, change.getRows());
    }
    rows.written(id, change.getRows());
    return Replies.DONE;
  }

  /** Removes a state with its revision, and returns whether there was one. */
  public boolean erase(String id) {
    Optional<StateRecord> state = overlay.get(keys.state(id), StateRecord.parser());
    if (state.isPresent()) {
      index.remove(id, state.get());
      overlay.delete(keys.state(id));
    }
    return state.isPresent();
  }

  /** The timestamp of an imported state is not this cluster's time, so offsets do not follow it. */
  private Reply start(ChangeState change, StateRecord newest, RowWriter rows) {
    String id = change.getPersistenceId();
    if (newest.getRevision() != 0
        && (change.getReplaces() == 0 || change.getReplaces() != newest.getChange())) {
      return Replies.refused(Refused.Reason.NOT_NEXT, id + " has a state already");
    }
    put(id, newest, recordOf(change, change.getRevision()), 0);
    rows.written(id, Rows.getDefaultInstance());
    return Replies.DONE;
  }

  private static StateRecord.Builder recordOf(ChangeState change, long revision) {
    StateRecord.Builder record =
        StateRecord.newBuilder()
            .setRevision(revision)
            .setTimestamp(change.getTimestamp())
            .setTag(change.getTag())
            .setChange(change.getChange());
    return change.hasState() ? record.setState(change.getState()) : record;
  }

  private void put(String id, StateRecord before, StateRecord.Builder record) {
    put(id, before, record, TimeUnit.MILLISECONDS.toMicros(record.getTimestamp()));
  }

  /** At level 1 a state gets no offset, as in release 58752d80. */
  private void put(String id, StateRecord before, StateRecord.Builder record, long clock) {
    if (digest.isKept()) {
      record.setOffset(counters.nextOffset(clock));
      index.replace(id, before, record.build());
      recent.add(id, record.build());
    }
    byte[] value = record.build().toByteArray();
    digest.add(value);
    overlay.put(keys.state(id), value);
    changes.stateChanged(id);
    if (LeaseIds.includes(id)) {
      onLease.accept(id, record.build());
    }
  }

  /** Tells of all stored leases, after the state was opened or replaced. */
  public void announceLeases() {
    byte[] prefix = keys.state(LeaseIds.of(""));
    overlay.scan(
        prefix,
        prefix,
        (key, value) -> {
          onLease.accept(ShardKeys.idInState(key), Overlay.parse(value, StateRecord.parser()));
          return true;
        });
  }

  /**
   * Gives offsets to the next few states that were stored at level 1. This is a command, so all
   * replicas give the same. Only a shard at level 2 gets it.
   */
  public Reply indexOlder() {
    Optional<ByteBuffer> stored = overlay.get(keys.statesToIndex());
    if (stored.isPresent() && !stored.get().hasRemaining()) {
      return ALL_INDEXED;
    }
    String from = stored.map(bytes -> Events.nameIn(bytes).substring(1)).orElse("");
    long bytes = 0;
    for (int count = 0; count < STATES_IN_STEP && bytes < BYTES_IN_STEP; count++) {
      Optional<byte[]> key = overlay.firstKey(keys.state(from), keys.state(""));
      if (key.isEmpty()) {
        overlay.putLongs(keys.statesToIndex());
        return ALL_INDEXED;
      }
      String id = ShardKeys.idInState(key.get());
      StateRecord state = overlay.get(key.get(), StateRecord.parser()).orElseThrow();
      if (state.getOffset() == 0) {
        put(id, state, state.toBuilder());
      }
      bytes += state.getSerializedSize();
      from = id + '\0';
    }
    overlay.put(keys.statesToIndex(), ('\1' + from).getBytes(UTF_8));
    return Replies.DONE;
  }
}
