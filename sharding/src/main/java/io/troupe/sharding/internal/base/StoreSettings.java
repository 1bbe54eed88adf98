package io.troupe.sharding.internal.base;

import com.typesafe.config.Config;
import io.troupe.actors.TroupeConfigurationException;
import io.troupe.actors.spi.GroupOptions;
import io.troupe.persistence.database.StateOptions;
import io.troupe.persistence.internal.settings.Heap;
import io.troupe.persistence.internal.settings.Section;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The settings by which this node keeps and reaches shards, from {@code troupe.sharding}.
 *
 * @param heap that the budgets follow
 * @param holdTimeout how long a request is tried again before it fails
 * @param compareInterval how often the replicas of a busy shard compare their digests
 * @param maxObjectBytes the largest command
 * @param maxWriteBytes the largest command with new data; less than the former in a small heap
 * @param uploadBytesInHeap no further large write is taken while so many bytes of them wait
 * @param cacheBytes of heap for what all shards together know of their persistence ids
 * @param refills whether a damaged database is replaced, and filled from other replicas
 * @param scanBytesPerSecond 0 if the database is not verified in the background
 */
public record StoreSettings(
    Heap heap,
    Duration holdTimeout,
    Duration compareInterval,
    int maxObjectBytes,
    int maxWriteBytes,
    int uploadBytesInHeap,
    StateOptions stateOptions,
    int cacheBytes,
    boolean refills,
    long scanBytesPerSecond,
    Duration scanInterval) {
  /** All replicas need time to answer. */
  private static final Duration MIN_COMPARE_INTERVAL = Duration.ofSeconds(3);

  /** The number of writes of the largest size that may wait on a node. */
  public static final int MAX_LARGE_WRITES = 4;

  /**
   * A record of a backup may exceed {@code maxObjectBytes} by so much: it has more fields than the
   * command that stored it, and may join 32 KiB of small events under one long id.
   */
  public static final int RECORD_EXCESS_BYTES = 33 << 10;

  /** The same for the command that loads such a record. */
  public static final int LOAD_EXCESS_BYTES = RECORD_EXCESS_BYTES + (1 << 10);

  /**
   * An eighth of the usual heap. Each replica has several copies of a write while it applies it.
   */
  private static final int WRITE_BYTES = 128 << 20;

  /** The shards' changes that wait to be written take at most the write buffer divided by this. */
  private static final int SHARE_OF_UNWRITTEN = 8;

  /** The live heap of a node with the default shards and a few entities is 18 to 20 MiB. */
  private static final int LEAST_HEAP_MEBIBYTES = 24;

  /** Pieces of writes and queries with the longest id need this, whatever other groups may have. */
  private static final int MAX_COMMAND_BYTES = 128 << 10;

  /** The settings in which the groups of shards differ from other groups. */
  public static final GroupOptions GROUP_OPTIONS =
      new GroupOptions(
          Optional.of("troupe.sharding.raft"),
          OptionalInt.of(MAX_COMMAND_BYTES),
          /* announceLeaders= */ false);

  public static StoreSettings read(Config system) {
    Section store = section(system);
    int maxObjectBytes = bytes(store, "max-object-bytes");
    Heap heapOfObjects = store.heapFor("max-object-bytes");
    return new StoreSettings(
        Heap.of(system),
        store.duration("hold-timeout"),
        store.duration("state.compare-interval", MIN_COMPARE_INTERVAL),
        maxObjectBytes,
        Math.min(maxObjectBytes, heapOfObjects.budget(Math.max(maxObjectBytes, WRITE_BYTES))),
        heapOfObjects.budget(uploadBytes(maxObjectBytes)),
        readStateOptions(store),
        budget(store, "state.cache-size"),
        store.flag("state.refill"),
        store.bytes("state.scan-rate", 0) == 0 ? 0 : bytes(store, "state.scan-rate"),
        store.duration("state.scan-interval", Duration.ofSeconds(1), Duration.ofDays(100)));
  }

  private static StateOptions readStateOptions(Section store) {
    return new StateOptions(
        budget(store, "state.write-buffer-size"), store.budget("state.rocksdb-memory", 32 << 20));
  }

  /** Returns the keys below {@code troupe.sharding}. */
  public static Section section(Config system) {
    return Section.of(system, "troupe.sharding", TroupeConfigurationException::new);
  }

  /** Returns how long a member of the Pekko Cluster must be unreachable before it is downed. */
  public static Duration downAfter(Config system) {
    Section store = section(system);
    Duration downAfter = store.duration("down-after", Duration.ofSeconds(3), Duration.ofHours(1));
    // A member may notice later than the others that it is cut off, and must end first: by one
    // lease,
    // or by 1.5 s after late beats.
    Duration least = system.getDuration("troupe.gateway.lease").multipliedBy(2);
    boolean isUsed =
        system.getString("pekko.cluster.downing-provider-class").endsWith(".TroupeDowningProvider");
    store.require(
        !isUsed || downAfter.compareTo(least) >= 0,
        "down-after",
        "a singleton could run twice; use at least twice troupe.gateway.lease, %d ms, on all nodes"
            .formatted(least.toMillis()));
    return downAfter;
  }

  /** Throws {@link TroupeConfigurationException} if no node with shards could run in the heap. */
  public void requireHeapForShards() {
    heap.require(LEAST_HEAP_MEBIBYTES, "a node with shards", TroupeConfigurationException::new);
  }

  public int maxUploadBytes() {
    return uploadBytes(maxObjectBytes);
  }

  private static int uploadBytes(int maxObjectBytes) {
    return (int) Math.min(Integer.MAX_VALUE, (long) MAX_LARGE_WRITES * maxObjectBytes);
  }

  /** Returns how many bytes of all shards may wait in memory to be written to the database. */
  public int unwrittenBytes() {
    return stateOptions.writeBufferBytes() / SHARE_OF_UNWRITTEN;
  }

  private static int budget(Section store, String key) {
    return store.budget(key, 64 << 10, 1 << 30);
  }

  private static int bytes(Section store, String key) {
    return store.bytes(key, 64 << 10, 1 << 30);
  }
}
