package io.troupe.sharding.internal.shard.machine.records;

import io.troupe.persistence.database.StateDatabase;
import io.troupe.sharding.internal.proto.store.StreamRecord;
import io.troupe.sharding.internal.proto.views.RowKeyList;
import io.troupe.sharding.internal.shard.machine.storage.KeySource;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.RenewedFilter;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@link StreamRecord}s of a shard. Those that were used last are cached, and filters tell
 * which ids are new, so that few commands read from the database. No answer depends on what is
 * cached, as long as all changes of these records and all new snapshots come through here. Not
 * thread-safe.
 */
public final class Streams {
  /** A new filter has so many bytes for each id. With half as many, it errs once in a thousand. */
  private static final int FILTER_BYTES_FOR_ID = 4;

  private static final int MIN_FILTER_BYTES = 32 << 10;

  /** About how many bytes of memory a cached record takes beyond its texts. */
  private static final int CACHED_BYTES = 300;

  /**
   * About how many bytes of memory the key of a row, and a list of them, take beyond their bytes.
   */
  private static final int ROW_KEY_BYTES = 80;

  /** About how many bytes an encoded record has beyond its writer and its addresses. */
  private static final int RECORD_BYTES = 40;

  private static final StreamRecord ABSENT = StreamRecord.getDefaultInstance();
  private static final long NO_SNAPSHOT = -1;
  private static final long UNKNOWN = Long.MAX_VALUE;

  private static final class Cached extends Overlay.Entry {
    private StreamRecord record;

    /** No snapshot of the id has a higher sequence number. */
    private long highestSnapshot = UNKNOWN;

    /** A generation in which the {@link ChangeIndex} has a change of the id's rows. */
    private long rowsChangedIn;

    /** The keys of the id's rows, by the number of their view, as far as they are known. */
    private Map<Integer, RowKeyList> rowKeys = Map.of();

    private int rowKeyBytes;

    private Cached(byte[] key, StreamRecord record) {
      super(key);
      this.record = record;
    }

    @Override
    protected byte @Nullable [] value() {
      return record.equals(ABSENT) ? null : record.toByteArray();
    }

    @Override
    protected int valueBytes() {
      return RECORD_BYTES + record.getWriter().length() + record.getAddresses().size();
    }

    private int memoryBytes() {
      return CACHED_BYTES + 2 * key().length + valueBytes() + rowKeyBytes;
    }
  }

  private final ShardKeys keys;
  private final Overlay overlay;
  private final Counters counters;
  private final RenewedFilter stored;
  private final RenewedFilter withSnapshots;
  private final Map<String, Cached> cache = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);

  private final MendedStreams mended;
  private final IntSupplier maxBytes;
  private long cachedBytes;
  private int filterBytes;

  /**
   * @param maxBytes of memory for the cache, and for each of the two filters
   */
  public Streams(
      ShardKeys keys,
      StateDatabase database,
      Overlay overlay,
      Counters counters,
      IntSupplier maxBytes) {
    this.keys = keys;
    this.overlay = overlay;
    this.counters = counters;
    this.maxBytes = maxBytes;

    this.mended = new MendedStreams(keys, database);
    this.stored = new RenewedFilter(database, keys.allStreams(), KeySource.OWN_KEY);
    this.withSnapshots =
        new RenewedFilter(
            database, keys.allSnapshots(), (key, value) -> List.of(ShardKeys.snapshotsOf(key)));
  }

  /** Forgets everything, because the state is replaced. The overlay must be empty. */
  public void reset() {
    cache.clear();

    mended.clear();
    cachedBytes = 0;
    filterBytes = wantedFilterBytes();
    stored.reset(filterBytes);
    withSnapshots.reset(filterBytes);
  }

  /** Fits the filters to the number of ids, and to the shard's share. The overlay must be empty. */
  public void afterWrite() {
    int wanted = wantedFilterBytes();
    boolean reachesShare = wanted == maxBytes.getAsInt() && wanted - wanted / 4 > filterBytes;
    if (reachesShare || wanted > 2L * filterBytes || filterBytes > 2L * wanted) {
      filterBytes = wanted;
      stored.renew(wanted);
      withSnapshots.renew(wanted);
    }
    evict();
  }

  private int wantedFilterBytes() {
    long bytes = Math.max(MIN_FILTER_BYTES, counters.streams() * FILTER_BYTES_FOR_ID);
    return (int) Math.min(bytes, maxBytes.getAsInt());
  }

  MendedStreams mended() {
    return mended;
  }

  /** Returns the record of a persistence id; the default instance if there is none. */
  public StreamRecord get(String persistenceId) {
    return cached(persistenceId).record;
  }

  /** Replaces the record of a persistence id. The default instance deletes it. */
  public void put(String persistenceId, StreamRecord record) {
    Cached entry = cached(persistenceId);
    if (entry.record.equals(ABSENT)) {
      stored.add(entry.key());
    }
    cachedBytes -= entry.memoryBytes();
    entry.record = record;
    mended.note(persistenceId, record);
    if (entry.rowsChangedIn != 0 && record.equals(ABSENT)) { // erased
      entry.rowsChangedIn = 0;
    }
    cachedBytes += entry.memoryBytes();
    overlay.put(entry);
  }

  /** Returns false only if the id has no snapshot with this sequence number or a higher one. */
  public boolean mayHaveSnapshotFrom(String persistenceId, long sequenceNr) {
    Cached entry = cached(persistenceId);
    if (entry.highestSnapshot == UNKNOWN && !withSnapshots.mayHave(keys.snapshots(persistenceId))) {
      entry.highestSnapshot = NO_SNAPSHOT;
    }
    return entry.highestSnapshot != NO_SNAPSHOT && entry.highestSnapshot >= sequenceNr;
  }

  /** Notes the highest sequence number among all snapshots of an id; -1 if it has none. */
  void foundSnapshotsUpTo(String persistenceId, long sequenceNr) {
    cached(persistenceId).highestSnapshot = sequenceNr;
  }

  /** Notes that an id gets a snapshot. */
  public void snapshotSaved(String persistenceId, long sequenceNr) {
    withSnapshots.add(keys.snapshots(persistenceId));
    Cached entry = cache.get(persistenceId);
    if (entry != null) {
      entry.highestSnapshot = Math.max(entry.highestSnapshot, Math.max(0, sequenceNr));
    }
  }

  /**
   * Notes that the rows of an id change. Returns false only if that was noted in this generation
   * before, so that the {@link ChangeIndex} knows it.
   */
  public boolean noteChangeOfRows(String persistenceId, long generation) {
    Cached entry = cached(persistenceId);
    boolean isFirst = entry.rowsChangedIn != generation;
    entry.rowsChangedIn = generation;
    return isFirst;
  }

  /** Returns the keys of an id's rows in a view, if they are cached. */
  public Optional<RowKeyList> rowKeys(String persistenceId, int view) {
    Cached entry = cache.get(persistenceId);
    return Optional.ofNullable(entry == null ? null : entry.rowKeys.get(view));
  }

  /** Notes the keys that an id's rows in a view have now. Call it for each change of them. */
  public void noteRowKeys(String persistenceId, int view, RowKeyList rowKeys) {
    Cached entry = cache.get(persistenceId);
    if (entry == null) {
      return;
    } else if (entry.rowKeys.isEmpty()) {
      entry.rowKeys = new TreeMap<>();
    }
    int moreBytes = memoryBytes(rowKeys) - memoryBytes(entry.rowKeys.put(view, rowKeys));
    entry.rowKeyBytes += moreBytes;
    cachedBytes += moreBytes;
    evict();
  }

  private static int memoryBytes(@Nullable RowKeyList list) {
    return list == null ? 0 : list.getSerializedSize() + ROW_KEY_BYTES * (list.getKeysCount() + 2);
  }

  private Cached cached(String persistenceId) {
    Cached entry = cache.get(persistenceId);
    return entry == null ? load(persistenceId) : entry;
  }

  /** A record that is dropped before it is written is still found in the overlay. */
  private Cached load(String persistenceId) {
    byte[] key = keys.stream(persistenceId);
    Cached entry =
        new Cached(
            key,
            stored.mayHave(key) ? overlay.get(key, StreamRecord.parser()).orElse(ABSENT) : ABSENT);
    cachedBytes += entry.memoryBytes();
    evict();
    cache.put(persistenceId, entry);
    return entry;
  }

  private void evict() {
    Iterator<Cached> oldestFirst = cache.values().iterator();
    while (cachedBytes > maxBytes.getAsInt() && oldestFirst.hasNext()) {
      cachedBytes -= oldestFirst.next().memoryBytes();
      oldestFirst.remove();
    }
  }
}
