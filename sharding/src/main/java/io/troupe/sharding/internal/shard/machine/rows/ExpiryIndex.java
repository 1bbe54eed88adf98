package io.troupe.sharding.internal.shard.machine.rows;

import io.troupe.sharding.internal.proto.rows.BatchId;
import io.troupe.sharding.internal.proto.rows.ExpiringReceipts;
import io.troupe.sharding.internal.proto.rows.ListedReceipt;
import io.troupe.sharding.internal.proto.rows.ReadExpiring;
import io.troupe.sharding.internal.proto.rows.Receipt;
import io.troupe.sharding.internal.proto.rows.ReceiptBatch;
import io.troupe.sharding.internal.proto.rows.SendsOfShard;
import io.troupe.sharding.internal.shard.machine.rows.RowCounts.Count;
import io.troupe.sharding.internal.shard.machine.storage.Overlay;
import io.troupe.sharding.internal.shard.machine.storage.RowKeys;
import io.troupe.sharding.internal.shard.machine.storage.ShardKeys;
import io.troupe.sharding.spi.DerivedKeys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import troupe.shaded.protobuf.ByteString;

/**
 * The receipts of a shard by the second in which they expire. One key lists a batch of them, so
 * that a receipt costs RocksDB little more than its own key.
 */
final class ExpiryIndex {
  private static final int RECEIPTS_IN_BATCH = 64;
  private static final long MILLIS_IN_SECOND = 1_000;

  /** An answer ends with the batch in which so many receipts have been looked at. */
  private static final int RECEIPTS_IN_ANSWER = 2_000;

  /** A batch that still gets receipts. */
  private static final class OpenBatch extends Overlay.Entry {
    private final ReceiptBatch.Builder batch;
    private int bytes;

    private OpenBatch(byte[] key, ReceiptBatch stored) {
      super(key);
      this.batch = stored.toBuilder();
      this.bytes = stored.getSerializedSize();
    }

    @Override
    protected byte[] value() {
      return batch.build().toByteArray();
    }

    @Override
    protected int valueBytes() {
      return bytes;
    }
  }

  private final RowKeys keys;
  private final Overlay overlay;
  private final RowCounts counts;

  /** By their second. All have the newest number, so they are few. */
  private final Map<Long, OpenBatch> open = new HashMap<>();

  /** Whether all batches with the newest number are open, so that none need be looked for. */
  private boolean areAllOpen;

  /** No batch has a smaller key, so that no scan passes over the deleted keys before it. */
  private byte[] lowest;

  private boolean isLowestStored;

  ExpiryIndex(RowKeys keys, Overlay overlay, RowCounts counts) {
    this.keys = keys;
    this.overlay = overlay;
    this.counts = counts;
    this.lowest = keys.batch(0, 0);
  }

  /** Forgets everything, because the state is replaced. */
  void reset() {
    open.clear();
    areAllOpen = false;
    lowest = keys.batch(0, 0);
    isLowestStored = false;
  }

  /** Returns the number of the batch into which the next receipt comes. */
  long nextBatch() {
    return counts.get(Count.RECEIPTS_EVER) / RECEIPTS_IN_BATCH;
  }

  /** Lists a receipt that has the number of the {@link #nextBatch}. */
  void add(Receipt receipt, ListedReceipt listed) {
    OpenBatch batch = open.get(secondOf(receipt));
    if (batch == null) {
      byte[] key = keys.batch(secondOf(receipt), receipt.getBatch());
      batch = new OpenBatch(key, areAllOpen ? ReceiptBatch.getDefaultInstance() : stored(key));
      open.put(secondOf(receipt), batch);
      if (counts.get(Count.RECEIPTS) == 0 || Arrays.compareUnsigned(key, lowest) < 0) {
        lowest = key;
        isLowestStored = true;
      }
    }
    batch.batch.addReceipts(listed);
    batch.bytes += listed.getSerializedSize();
    overlay.put(batch);
    counts.add(Count.RECEIPTS, 1);
    counts.add(Count.RECEIPTS_EVER, 1);
    if (nextBatch() != receipt.getBatch()) {
      open.clear();
      areAllOpen = true;
    }
  }

  /** Takes out the receipt under a key. */
  void remove(byte[] key, Receipt receipt) {
    ByteString shortened = RowKeys.shortened(key);
    byte[] batch = keys.batch(secondOf(receipt), receipt.getBatch());
    remove(batch, stored(batch), listed -> listed.getKey().equals(shortened));
  }

  /** Takes some receipts out of some batches, and returns them. */
  List<ListedReceipt> remove(List<BatchId> batches, Predicate<ListedReceipt> which) {
    List<byte[]> named =
        batches.stream().map(id -> keys.batch(id.getSecond(), id.getNumber())).toList();
    Map<byte[], ReceiptBatch> scanned = scanOver(named);
    List<ListedReceipt> removed = new ArrayList<>();
    for (byte[] key : named) {
      ReceiptBatch batch = scanned.remove(key);
      removed.addAll(remove(key, batch == null ? stored(key) : batch, which));
    }
    return removed;
  }

  private List<ListedReceipt> remove(
      byte[] key, ReceiptBatch before, Predicate<ListedReceipt> which) {
    ReceiptBatch.Builder kept = ReceiptBatch.newBuilder();
    List<ListedReceipt> removed = new ArrayList<>();
    for (ListedReceipt listed : before.getReceiptsList()) {
      if (which.test(listed)) {
        removed.add(listed);
      } else {
        kept.addReceipts(listed);
      }
    }
    if (!removed.isEmpty()) {
      if (ShardKeys.lastLong(key) == nextBatch()) {
        open.remove(ShardKeys.lastLongButOne(key));
        areAllOpen = false;
      }
      counts.add(Count.RECEIPTS, -removed.size());
      if (kept.getReceiptsCount() > 0) {
        overlay.put(key, kept.build());
      } else {
        overlay.remove(key, before.getSerializedSize());
        isLowestStored &= !Arrays.equals(key, lowest);
      }
    }
    return removed;
  }

  /**
   * Returns the batches from the first key to the last, but no more than one answer covers. One
   * scan costs about as much as the search for one batch.
   */
  private Map<byte[], ReceiptBatch> scanOver(List<byte[]> named) {
    Map<byte[], ReceiptBatch> found = new TreeMap<>(Arrays::compareUnsigned);
    if (!named.isEmpty()) {
      byte[] last = named.get(named.size() - 1);
      int[] seen = {0};
      overlay.scan(
          named.get(0),
          keys.allBatches(),
          (key, value) -> {
            ReceiptBatch batch = Overlay.parse(value, ReceiptBatch.parser());
            found.put(key, batch);
            seen[0] += batch.getReceiptsCount();
            return seen[0] < RECEIPTS_IN_ANSWER && Arrays.compareUnsigned(key, last) < 0;
          });
    }
    return found;
  }

  /** Returns the keys of the receipts that a stored batch lists. */
  List<byte[]> keysIn(ByteBuffer batch) {
    return Overlay.parse(batch, ReceiptBatch.parser()).getReceiptsList().stream()
        .map(listed -> keys.receipt(listed.getKey()))
        .toList();
  }

  private ReceiptBatch stored(byte[] key) {
    return overlay.get(key, ReceiptBatch.parser()).orElse(ReceiptBatch.getDefaultInstance());
  }

  private static long secondOf(Receipt receipt) {
    return Math.max(0, receipt.getExpires()) / MILLIS_IN_SECOND;
  }

  /** See {@link StoredReceipts#firstExpiry}. */
  long firstExpiry() {
    if (counts.get(Count.RECEIPTS) == 0) {
      return Long.MAX_VALUE;
    }
    if (!isLowestStored) {
      lowest =
          overlay
              .firstKey(lowest, keys.allBatches())
              .orElseThrow(() -> keys.shard().missing("the expiry of a receipt"));
      isLowestStored = true;
    }
    return TimeUnit.SECONDS.toMillis(ShardKeys.lastLongButOne(lowest) + 1);
  }

  ExpiringReceipts read(ReadExpiring query) {
    ExpiringReceipts.Builder answer = ExpiringReceipts.newBuilder();
    if (firstExpiry() > query.getNow()) {
      return answer.build();
    }
    Map<Integer, SendsOfShard.Builder> sends = new TreeMap<>();
    int[] seen = {0};
    BatchId after = query.getAfter();
    overlay.scan(
        query.hasAfter() ? keys.batch(after.getSecond(), after.getNumber() + 1) : lowest,
        keys.allBatches(),
        (key, value) -> {
          long second = ShardKeys.lastLongButOne(key);
          if (second >= query.getNow() / MILLIS_IN_SECOND) {
            return false;
          }
          BatchId id =
              BatchId.newBuilder().setSecond(second).setNumber(ShardKeys.lastLong(key)).build();
          ReceiptBatch batch = Overlay.parse(value, ReceiptBatch.parser());
          if (query.hasEventKeysUntil()
              && second >= query.getEventKeysUntil() / MILLIS_IN_SECOND
              && batch.getReceiptsList().stream().anyMatch(this::mayBeOfEvent)) {
            answer.setHoldsEventKeys(true);
          } else if (addAll(batch, query.getUpToOffset(), answer, sends)) {
            answer.addBatches(id);
          }
          seen[0] += batch.getReceiptsCount();
          if (seen[0] >= RECEIPTS_IN_ANSWER) {
            answer.setAfter(id);
          }
          return !answer.hasAfter();
        });
    sends.values().forEach(answer::addSends);
    return answer.build();
  }

  private boolean mayBeOfEvent(ListedReceipt listed) {
    return DerivedKeys.hasTheForm(
        RowKeys.entityKeyIn(keys.receipt(listed.getKey())).getKey().getGiven());
  }

  /** Returns whether the batch has a receipt up to the offset. */
  private boolean addAll(
      ReceiptBatch batch,
      long upToOffset,
      ExpiringReceipts.Builder answer,
      Map<Integer, SendsOfShard.Builder> sends) {
    boolean hasAny = false;
    for (ListedReceipt listed : batch.getReceiptsList()) {
      if (listed.getOffset() > upToOffset) {
        continue;
      }
      hasAny = true;
      if (listed.hasSenderShard()) {
        sends
            .computeIfAbsent(
                listed.getSenderShard(), shard -> SendsOfShard.newBuilder().setShard(shard))
            .addNumbers(numberOfSend(listed));
      } else {
        answer.setOthers(answer.getOthers() + 1);
      }
    }
    return hasAny;
  }

  /** Returns the number of the send whose receipt this is. */
  static long numberOfSend(ListedReceipt listed) {
    return ShardKeys.lastLong(listed.getKey().toByteArray());
  }
}
