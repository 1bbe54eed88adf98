package io.troupe.sharding.internal.shard.machine.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.proto.store.Page;
import io.troupe.sharding.internal.proto.store.ReadByOffset;
import io.troupe.sharding.internal.proto.store.StateRecord;
import io.troupe.sharding.internal.shard.machine.blocks.EntityTypes;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Finds the durable states of an entity type or with a tag, in the order of their last changes. An
 * entry has the offset of that change in its key, and the persistence id as its value.
 */
public final class StateIndex {
  private final ShardKeys keys;
  private final Overlay overlay;
  private final StateDatabase database;

  public StateIndex(ShardKeys keys, Overlay overlay, StateDatabase database) {
    this.keys = keys;
    this.overlay = overlay;
    this.database = database;
  }

  public void replace(String persistenceId, StateRecord before, StateRecord now) {
    remove(persistenceId, before);
    keysOf(persistenceId, now).forEach(key -> overlay.put(key, persistenceId.getBytes(UTF_8)));
  }

  void remove(String persistenceId, StateRecord state) {
    if (state.getOffset() != 0) {
      keysOf(persistenceId, state).forEach(overlay::delete);
    }
  }

  private List<byte[]> keysOf(String persistenceId, StateRecord state) {
    byte[] ofType =
        ShardKeys.numbered(keys.statesOfType(EntityTypes.of(persistenceId)), state.getOffset());
    return state.getTag().isEmpty()
        ? List.of(ofType)
        : List.of(ofType, ShardKeys.numbered(keys.statesTagged(state.getTag()), state.getOffset()));
  }

  /** Returns what the keys begin with that a query reads. */
  byte[] prefixOf(ReadByOffset query) {
    return query.hasSlices()
        ? keys.statesOfType(query.getSlices().getEntityType())
        : keys.statesTagged(query.getTag());
  }

  /**
   * Adds the states that a query finds to a page, as the database has them.
   *
   * @param passed the offset that the shard has passed
   */
  Page.Builder read(ReadByOffset query, PageBuilder page, long passed) {
    byte[] prefix = prefixOf(query);
    long[] readTo = {query.getAfter()};
    int[] entries = {0};
    boolean[] isEnd = {true};
    database.scan(
        ShardKeys.numbered(prefix, query.getAfter() + 1),
        (key, value) -> {
          if (!ShardKeys.hasPrefix(key, prefix) || ShardKeys.lastLong(key) > query.getTo()) {
            return false;
          }
          long offset = ShardKeys.lastLong(key);
          isEnd[0] =
              ++entries[0] <= PageBuilder.entriesFor(query)
                  && add(Events.nameIn(value), offset, query, page);
          if (isEnd[0]) {
            readTo[0] = offset;
          }
          return isEnd[0];
        });
    return page.build(isEnd[0])
        .setCompleteTo(isEnd[0] ? Math.min(passed, query.getTo()) : readTo[0]);
  }

  /** Returns false if the page is full. States of other slices are passed over. */
  private boolean add(String id, long offset, ReadByOffset query, PageBuilder page) {
    if (query.hasSlices() && !EntityTypes.isIn(query.getSlices(), id)) {
      return true;
    }
    ByteBuffer state =
        database.get(keys.state(id)).orElseThrow(() -> keys.missing("a durable state"));
    return page.add(id, 0, offset, state);
  }
}
