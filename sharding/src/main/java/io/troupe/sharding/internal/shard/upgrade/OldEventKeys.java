package io.troupe.sharding.internal.shard.upgrade;

import io.troupe.persistence.JournalException;
import io.troupe.persistence.ProgressListener;
import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.proto.restore.LoadStatus;
import io.troupe.sharding.internal.proto.store.EventRecord;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.shard.machine.blocks.EventLog;
import io.troupe.sharding.internal.shard.machine.blocks.PackedEvent;
import io.troupe.sharding.internal.shard.machine.blocks.StagedEvents;
import io.troupe.sharding.internal.shard.machine.blocks.StreamIndex;
import io.troupe.sharding.internal.shard.machine.records.Events;
import io.troupe.sharding.internal.shard.machine.storage.BlockKeys;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Packs the events of a shard that has one row for each event, as release fa471d0fd and those
 * before it have stored and sent it. Each step is one write, and takes away the rows that it has
 * converted, so the work goes on after a crash.
 */
public final class OldEventKeys {
  private static final Logger LOG = LoggerFactory.getLogger(OldEventKeys.class);

  private static final int BYTES_IN_STEP = 2 << 20;
  private static final int ROW_BYTES = 100;

  /** The letters of the events, and of their indexes by entity type and by tag. */
  private static final char EVENTS = 'e';

  private static final List<Character> KINDS = List.of(EVENTS, 'o', 't');

  private final ShardKeys keys;
  private final StateDatabase database;
  private final Overlay overlay;
  private final EventLog log;
  private final StreamIndex addresses;
  private final StagedEvents staged;
  private final Runnable afterStep;

  private OldEventKeys(
      StateDatabase database, int shard, IntUnaryOperator limits, Runnable afterStep) {
    this.keys = new ShardKeys(shard);
    this.database = database;
    this.overlay = new Overlay(database, limits);
    BlockKeys blockKeys = new BlockKeys(keys);
    this.log = new EventLog(blockKeys, overlay);
    this.addresses = new StreamIndex(blockKeys, overlay);
    this.staged = new StagedEvents(blockKeys, database, overlay, log);
    this.afterStep = afterStep;
  }

  /**
   * Converts a shard, unless it has blocks already. Nothing else may use the shard meanwhile.
   *
   * @param limits see {@link Overlay#limit}
   * @param afterStep may throw to stop the work
   */
  public static void convert(
      StateDatabase database, int shard, IntUnaryOperator limits, Runnable afterStep) {
    new OldEventKeys(database, shard, limits, afterStep).run();
  }

  /**
   * Converts all shards of a database. After a failure, the rest is left to the machines of the
   * shards, which try again, and have damage repaired.
   */
  public static void convertAll(StateDatabase database, ProgressListener progress) {
    try {
      List<Integer> shards = new ArrayList<>();
      database.seekEach(
          new ShardKeys(0).all(),
          (key, _) -> {
            int shard = ByteBuffer.wrap(key).getInt(); // negative among the blocks
            return shard >= 0 && shards.add(shard)
                ? Optional.of(new ShardKeys(shard + 1).all())
                : Optional.empty();
          });
      for (int shard : shards) {
        convert(
            database,
            shard,
            usual -> usual,
            () -> progress.at(shards.indexOf(shard), shards.size()));
      }
    } catch (JournalException failed) {
      LOG.warn("Not all events could be packed now: {}", failed.getMessage());
    }
  }

  private void run() {
    if (overlay.get(keys.applied()).isEmpty()) {
      return; // it counts as empty, and is deleted
    }
    KINDS.forEach(this::takeAway);
    if (overlay
        .get(keys.loadStatus(), LoadStatus.parser())
        .filter(it -> it.getStage() == LoadStatus.Stage.LOADING)
        .isEmpty()) { // else the restore may bring earlier events
      log.read();
      while (staged.packSome()) {
        write();
      }
    }
  }

  private void takeAway(char kind) {
    byte[] prefix = keys.allOf(kind);
    NavigableMap<byte[], ByteBuffer> rows = rowsFrom(prefix, prefix);
    boolean hasAny = !rows.isEmpty();
    for (; !rows.isEmpty(); rows = rowsFrom(rows.lastKey(), prefix)) {
      if (kind == EVENTS) {
        stage(rows);
      }
      rows.keySet().forEach(overlay::delete);
      write();
    }
    if (hasAny) {
      database.compact(prefix, ShardKeys.afterAllWith(prefix));
    }
  }

  private NavigableMap<byte[], ByteBuffer> rowsFrom(byte[] from, byte[] prefix) {
    NavigableMap<byte[], ByteBuffer> rows = new TreeMap<>(Arrays::compareUnsigned);
    long[] room = {overlay.limit(BYTES_IN_STEP)};
    overlay.scan(
        from,
        prefix,
        (key, value) -> {
          rows.put(key, value);
          room[0] -= ROW_BYTES + value.remaining();
          return room[0] > 0;
        });
    return rows;
  }

  private void stage(Map<byte[], ByteBuffer> rows) {
    Map<Long, List<EventRecord>> byStream = new TreeMap<>();
    rows.forEach((key, value) ->
        byStream
            .computeIfAbsent(ShardKeys.lastLongButOne(key), _ -> new ArrayList<>())
            .add(Overlay.parse(value, EventRecord.parser())));
    byStream.forEach(this::stage);
  }

  private void stage(long number, List<EventRecord> records) {
    if (overlay.get(keys.erasedStream(number)).isPresent()) {
      return;
    }
    String id =
        Events.nameIn(
            overlay.get(keys.name(number)).orElseThrow(() -> keys.missing("a persistence id")));
    StreamRecord.Builder stream =
        overlay
            .get(keys.stream(id), StreamRecord.parser())
            .orElseThrow(() -> keys.missing("a record"))
            .toBuilder();
    List<PackedEvent> events = records.stream().map(it -> PackedEvent.of(id, it)).toList();
    events.forEach(staged::add);
    addresses.add(stream, events.stream().map(PackedEvent::address).toList());
    overlay.put(keys.stream(id), stream.build());
  }

  private void write() {
    overlay.write();
    afterStep.run();
  }
}
