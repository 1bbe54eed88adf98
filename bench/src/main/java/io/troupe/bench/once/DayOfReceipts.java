package io.troupe.bench.once;

import io.troupe.sharding.internal.proto.rows.CommandKey;
import io.troupe.sharding.internal.proto.rows.EntityKey;
import io.troupe.sharding.internal.proto.rows.ListedReceipt;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.proto.rows.ReceiptBatch;
import io.troupe.sharding.internal.shard.machine.storage.RowKeys;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Writes the receipts of a day, with their index of expiry and their counts, into the database of a
 * stopped node. Asks would take an hour for that.
 *
 * <p>The levels of LevelDB are as a day of asks leaves them: each has keys of all ids, each but the
 * last is full, and the first has the newest receipts.
 */
final class DayOfReceipts {
  static final Duration DAY = Duration.ofDays(1);

  /**
   * A little below the size at which LevelDB compacts level 1. Each next level has ten times more.
   */
  private static final long BYTES_OF_FIRST_LEVEL = 10_300_000;

  private static final int LEVELS = 7;

  /** More than a receipt takes in the files beyond its value. */
  private static final int OVERHEAD_BYTES = 150;

  /** Each often waits for the disk. */
  private static final int THREADS = 12;

  private static final int RECEIPTS_IN_BATCH = 64;
  private static final int COUNTS = 8;

  /** A prime, by which the order of keys differs from the order of times. */
  private static final long SHUFFLE = 2_654_435_761L;

  private final Map<Integer, List<String>> idsByShard;
  private final int keysOfId;
  private final Receipt model;

  /** No receipt expires by the real clock during a run. */
  private final long firstExpiry = System.currentTimeMillis() + DAY.dividedBy(8).toMillis();

  /** The last key of each shard in each level, with its expiry. */
  private final Map<EntityKey, Long> samples = new ConcurrentHashMap<>();

  /**
   * @param idsByShard each list in the order of the ids' keys
   */
  DayOfReceipts(Map<Integer, List<String>> idsByShard, int keysOfId, Receipt model) {
    this.idsByShard = new TreeMap<>(idsByShard);
    this.keysOfId = keysOfId;
    this.model = model;
  }

  long count() {
    return ids() * keysOfId;
  }

  private long ids() {
    return idsByShard.values().stream().mapToLong(List::size).sum();
  }

  /** Returns the offset that all receipts have. */
  long offset() {
    return model.getOffset();
  }

  /** Returns the time by which so many receipts have expired. */
  long expiryOf(long receipts) {
    return firstExpiry + receipts * DAY.toMillis() / count();
  }

  /** Returns some keys that are still stored when so many receipts have expired. */
  List<EntityKey> keysThatExpireAfter(long receipts) {
    return samples.entrySet().stream()
        .filter(it -> it.getValue() > expiryOf(receipts))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Replaces the database. The shards' logs must be whole, and so bring back what it had. */
  void writeTo(Path directory) throws IOException {
    TableFiles files = new TableFiles(directory.resolve("db"));
    ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    long bytesForKeyOfAllIds = ids() * (model.getSerializedSize() + OVERHEAD_BYTES);
    long levelBytes = BYTES_OF_FIRST_LEVEL;
    long end = keysOfId;
    for (int level = 1; end > 0; level++) {
      long begin = Math.max(0, end - levelBytes / bytesForKeyOfAllIds);
      List<CompletableFuture<?>> parts = new ArrayList<>();
      for (Map.Entry<Integer, List<String>> shard : idsByShard.entrySet()) {
        parts.add(
            CompletableFuture.runAsync(new Part(files, level, shard, begin, end)::write, threads));
      }
      parts.forEach(CompletableFuture::join);
      bytesForKeyOfAllIds = files.bytes() / (keysOfId - begin);
      levelBytes *= 10;
      end = begin;
    }
    threads.shutdown();
    files.finish();
  }

  /** The receipts of one shard in one level. A rank counts by keys, and a place by time. */
  private final class Part {
    private final TableFiles.Run run;
    private final int level;
    private final RowKeys keys;
    private final List<String> ids;
    private final long earlier;
    private final long size;

    /** The part has the keys of each id from {@code begin} to before {@code end}, by time. */
    private Part(
        TableFiles files, int level, Map.Entry<Integer, List<String>> shard, long begin, long end) {
      this.run = files.new Run(level);
      this.level = level;
      this.keys = new RowKeys(new ShardKeys(shard.getKey()));
      this.ids = shard.getValue();
      this.earlier = begin * ids.size();
      this.size = (end - begin) * ids.size();
    }

    private void write() {
      if (level == 1) {
        ByteBuffer counts = ByteBuffer.allocate(COUNTS * Long.BYTES);
        counts.putLong(earlier + size).putLong((batchAt(size) + 1) * RECEIPTS_IN_BATCH);
        run.put(keys.counts(), counts.putLong(offset()).array());
      }
      long inverse = BigInteger.valueOf(SHUFFLE).modInverse(BigInteger.valueOf(size)).longValue();
      for (long rank = 0; rank < size; rank++) {
        run.put(keyOf(rank), receiptAt(rank * inverse % size).toByteArray());
      }
      writeIndex();
      if (level == 1) { // a start discards a shard that has applied nothing
        run.put(keys.shard().applied(), ByteBuffer.allocate(Long.BYTES).putLong(1).array());
      }
      run.flush();
      samples.put(RowKeys.entityKeyIn(keyOf((size - 1) * SHUFFLE % size)), expiryAt(size - 1));
    }

    private void writeIndex() {
      ReceiptBatch.Builder batch = ReceiptBatch.newBuilder();
      for (long place = 0; place < size; place++) {
        batch.addReceipts(
            ListedReceipt.newBuilder()
                .setKey(RowKeys.shortened(keyOf(place * SHUFFLE % size)))
                .setOffset(offset())
                .setBytes(receiptAt(place).getSerializedSize()));
        byte[] key = batchKeyAt(place);
        if (place == size - 1 || !Arrays.equals(key, batchKeyAt(place + 1))) {
          run.put(key, batch.build().toByteArray());
          batch.clear();
        }
      }
    }

    /** The UUIDs of an id are spread evenly over all UUIDs. */
    private byte[] keyOf(long rank) {
      long ofId = size / ids.size();
      UUID uuid =
          new UUID(
              rank % ofId * Long.divideUnsigned(-1, ofId), (earlier + rank) * SHUFFLE * SHUFFLE);
      return keys.receipt(
          ids.get((int) (rank / ofId)), CommandKey.newBuilder().setGiven(uuid.toString()).build());
    }

    private Receipt receiptAt(long place) {
      return model.toBuilder().setExpires(expiryAt(place)).setBatch(batchAt(place)).build();
    }

    private long expiryAt(long place) {
      return firstExpiry + (earlier + place) * DAY.toMillis() / keysOfId / ids.size();
    }

    /** No batch lies in two levels. */
    private long batchAt(long place) {
      return (earlier + place) / RECEIPTS_IN_BATCH + LEVELS - level;
    }

    private byte[] batchKeyAt(long place) {
      return keys.batch(expiryAt(place) / 1_000, batchAt(place));
    }
  }
}
